// Replaces every text node with a <font> element as it appears, as Chrome's translator does. Returns
// a function that lists the texts which the page has changed or removed, but which are still shown.
() => {
    const fonts = new Map(), removed = new Set();
    const translate = () => {
        const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), nodes = [];
        while (walker.nextNode()) nodes.push(walker.currentNode);
        for (const node of nodes) {
            if (!node.parentElement.translate || node.parentElement.closest('script, style, svg, font')) continue;
            fonts.set(node, Object.assign(document.createElement('font'), { textContent: node.data }));
            node.replaceWith(fonts.get(node));
        }
    };
    translate();
    new MutationObserver(translate).observe(document.body, { childList: true, subtree: true });

    // Yew ignores it if a removal fails
    const removeChild = Node.prototype.removeChild;
    Node.prototype.removeChild = function (node) {
        removed.add(node);
        return removeChild.call(this, node);
    };

    const isStale = ([node, font]) => font.isConnected && (removed.has(node) || node.data !== font.textContent);
    return () => [...fonts].filter(isStale).map(([, font]) => font.textContent);
}
