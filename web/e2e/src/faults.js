// Returns a sentence for each thing on the screen that a reader would see as broken: text on text, text that's cut, a picture that
// needs scrolling, type that's smaller than `least` pixels, and an answer or a lesson's text that's hidden.
least => {
    // An article scrolls, and one look is about the section of its figure in use.
    const section = document.querySelector('.article .in-use');
    const found = [], root = [...document.querySelectorAll('dialog[open]')].find(d => d.matches(':modal')) ?? section ?? document.body;
    const meet = (a, b) => ({
        left: Math.max(a.left, b.left), top: Math.max(a.top, b.top), right: Math.min(a.right, b.right), bottom: Math.min(a.bottom, b.bottom),
    });
    const wide = r => Math.max(0, r.right - r.left), high = r => Math.max(0, r.bottom - r.top), area = r => wide(r) * high(r);
    const shown = e => e.checkVisibility({ opacityProperty: true, visibilityProperty: true, contentVisibilityAuto: true });
    const quote = text => `“${text.trim().replace(/\s+/g, ' ').slice(0, 32)}”`;
    // Most texts have the same ancestors, so each of those is only looked at once.
    const once = (compute, known = new Map()) => e => known.has(e) ? known.get(e) : known.set(e, compute(e)).get(e);
    const frame = once(e => {
        const style = getComputedStyle(e), overflow = style.overflowX + style.overflowY;
        const clips = overflow != 'visiblevisible' && style.display != 'inline' && style.display != 'contents';
        return { r: clips && e.getBoundingClientRect().toJSON(), overflow, position: style.position };
    });
    // What an element's ancestors leave of the window: all of them, and those that can't be scrolled.
    const windows = e => {
        let all = { left: -1e6, top: -1e6, right: 1e6, bottom: 1e6 }, fixed = all, scrolls = false;
        for (; e && e != document.body; e = e.parentElement) {
            const { r, overflow, position } = frame(e);
            if (r) {
                all = meet(all, r);
                scrolls ||= /auto|scroll/.test(overflow);
                if (!scrolls) fixed = meet(fixed, r);
            }
            if (position == 'fixed') break;
        }
        return { all, fixed };
    };
    // Menus and cards lie above the page on purpose: they have a background and a shadow, and are taken out of the flow.
    // So does a title that stays while its text scrolls.
    const layer = once(e => {
        if (!e || e == root) return;
        // the text behind a question is blurred, and its button lies on it on purpose
        if (e.matches('.veiled > div')) return e;
        const style = getComputedStyle(e);
        const floats = /absolute|fixed/.test(style.position) && style.boxShadow != 'none' || style.position == 'sticky';
        return floats && style.backgroundColor != 'rgba(0, 0, 0, 0)' ? e : layer(e.parentElement);
    });
    // A key, a value or a command can be of any length, so it may end in an ellipsis.
    const isShortened = e => e.closest('[translate=no]') && [e, e.parentElement].some(it => getComputedStyle(it).textOverflow == 'ellipsis');
    const isClamped = e => e.closest('[translate=no]') && getComputedStyle(e).webkitLineClamp != 'none';

    const texts = [], range = document.createRange(), walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
        const node = walker.currentNode, e = node.parentElement;
        if (!node.data.trim() || e.closest('script,style,title,desc,option,noscript') || !shown(e)) continue;
        const { all, fixed } = windows(e);
        if (wide(all) <= 2 || high(all) <= 2) continue; // only for screen readers
        range.selectNodeContents(node);
        const scale = e instanceof SVGGraphicsElement ? Math.hypot(e.getScreenCTM().a, e.getScreenCTM().b) : 1;
        const size = parseFloat(getComputedStyle(e).fontSize) * scale;
        for (const r of range.getClientRects()) {
            if (area(meet(r, all)) < 4) continue;
            const kept = meet(r, fixed), slack = high(r) * .22;
            if ((wide(r) - wide(kept) > 3 && !isShortened(e)) || (high(kept) < .7 * high(r) && !isClamped(e))) found.push(`cut: ${quote(node.data)}`);
            if (size < least - .3) found.push(`small (${size.toFixed(0)} px): ${quote(node.data)}`);
            texts.push({ node, layer: layer(e), ink: meet({ left: r.left, right: r.right, top: r.top + slack, bottom: r.bottom - slack }, all) });
        }
    }
    texts.forEach((a, at) => {
        for (const b of texts.slice(0, at)) {
            if (a.ink.top >= b.ink.bottom || b.ink.top >= a.ink.bottom) continue;
            const both = meet(a.ink, b.ink);
            if (a.node != b.node && a.layer == b.layer && wide(both) > 3 && high(both) > 2)
                found.push(`text on text: ${quote(a.node.data)} and ${quote(b.node.data)}`);
        }
    });
    for (const e of root.querySelectorAll('svg,canvas')) {
        const r = e.getBoundingClientRect();
        if (r.width < 150 || r.height < 100 || e.parentElement.closest('svg') || !shown(e)) continue;
        const share = area(meet(r, windows(e.parentElement).all)) / area(r);
        const name = e.getAttribute('aria-label') ?? e.getAttribute('class') ?? e.textContent;
        if (share < .9) found.push(`picture needs scrolling (${Math.round(share * 100)} % in sight): ${quote(name)}`);
    }
    if (document.documentElement.scrollWidth > innerWidth + 1) found.push('the page scrolls sideways');
    if (section) return [...new Set(found)];
    if (innerHeight >= 600 && document.documentElement.scrollHeight > innerHeight + 1) found.push('the page scrolls');

    // An element's first or last line is in sight if nothing but a menu or a dialog lies on it.
    const isInSight = (e, at) => {
        range.selectNodeContents(e);
        const r = [...range.getClientRects()].filter(area).at(at);
        // the box of a large line reaches beyond its letters
        const inset = Math.max(6, parseFloat(getComputedStyle(e).fontSize) / 3);
        const top = r && document.elementFromPoint(r.left + 2, at == 0 ? r.top + inset : r.bottom - inset);
        return !r || e.contains(top) || !!top?.closest('.list, dialog');
    };
    const visible = selector => [...document.querySelectorAll(selector)].filter(shown);
    const answer = visible('.client-card :is(.stdout, .stderr, .output > pre, .error > pre)').at(-1);
    if (answer && !isInSight(answer, 0)) found.push(`hidden answer: ${quote(answer.textContent)}`);
    for (const e of visible('.choice-row.true > button, .revealed .walked'))
        if (!isInSight(e, 0) || !isInSight(e, -1)) found.push(`hidden right answer: ${quote(e.textContent)}`);
    const scrolled = visible('html, main, .column, .lesson-text').map(e => [e, e.scrollTop]);
    for (const e of visible('.prose > p')) {
        const isReached = at => (e.scrollIntoView(at == 0), isInSight(e, at));
        if (![0, -1].every(isReached)) found.push(`covered text: ${quote(e.textContent)}`);
    }
    for (const [e, top] of scrolled) e.scrollTop = top;
    return [...new Set(found)];
}
