//! The lessons in their files, and a search for layout errors on their pages.

use std::fs;

/// The parts of a lesson that tests need.
pub struct Written {
    /// `07-taken-back`
    pub name: String,
    pub title: String,
    pub steps: usize,
}

/// Returns the lessons of a language, without collections.
pub fn written(language: &str) -> Vec<Written> {
    let folder = crate::root().join("static/lessons").join(language);
    let files = fs::read_dir(folder).expect("the lessons are there").flatten();
    let lessons = files.filter_map(|file| {
        let text = fs::read_to_string(file.path()).expect("a lesson is text");
        let title = text.lines().find_map(|line| line.strip_prefix("title: "))?.to_string();
        let steps = text.lines().filter(|line| line.starts_with("## ")).count();
        let name = file.path().file_stem()?.to_string_lossy().into_owned();
        (!text.contains("\napart: yes")).then_some(Written { name, title, steps })
    });
    let mut lessons: Vec<Written> = lessons.collect();
    lessons.sort_by(|one, other| one.name.cmp(&other.name));
    lessons
}

/// Finds texts that are cut off, that are larger than their button, or that overlap their neighbours.
pub const MISFITS: &str = r#"(() => {
    const found = [], says = e => `${e.localName}.${[...e.classList].join('.')} “${(e.innerText || e.ariaLabel || '').slice(0, 40)}”`;
    const seen = e => e.checkVisibility({ visibilityProperty: true }) && e.getBoundingClientRect().width > 1;
    for (const e of document.querySelectorAll('button, h1, h2, h3, th, label, summary, .lesson p, .lesson li, .lesson small')) {
        if (!seen(e)) continue;
        const style = getComputedStyle(e);
        if (e.scrollWidth > e.clientWidth + 1 && ['hidden', 'clip'].includes(style.overflowX) && style.textOverflow !== 'ellipsis')
            found.push('cut: ' + says(e));
        if (e.localName !== 'button') continue;
        const text = document.createRange();
        text.selectNodeContents(e);
        const [inner, outer] = [text.getBoundingClientRect(), e.getBoundingClientRect()];
        if (inner.width && (inner.left < outer.left - 1 || inner.right > outer.right + 1 || inner.bottom > outer.bottom + 3))
            found.push('beyond its button: ' + says(e));
    }
    const rows = ['header.top', '.lesson > header', '.lesson nav', '.transport', '.panes', '.crumbs', '.shelves'];
    for (const row of rows.map(name => document.querySelector(name)).filter(Boolean)) {
        const boxes = [...row.children].filter(seen).map(e => [e, e.getBoundingClientRect()]);
        for (const [at, [one, a]] of boxes.entries())
            for (const [other, b] of boxes.slice(at + 1))
                if (Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1.5)
                    found.push(`${says(one)} lies over ${says(other)}`);
    }
    if (document.documentElement.scrollWidth > innerWidth) found.push('the page is wider than its window');
    return found;
})()"#;
