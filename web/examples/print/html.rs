//! A page without script.

use web::ui::prose::escape;

/// The text of a page, to which more is added.
pub struct Page {
    language: &'static str,
    title: String,
    about: String,
    body: String,
}

impl Page {
    /// Starts a page. `about` is the text that search engines show.
    pub fn new(language: &'static str, title: &str, about: &str) -> Page {
        Page { language, title: escape(title), about: escape(about), body: String::new() }
    }

    pub fn add(&mut self, html: &str) {
        self.body.push_str(html);
        self.body.push('\n');
    }

    pub fn text(&self) -> String {
        format!(
            include_str!("../../../static/paper.html"),
            language = self.language,
            title = self.title,
            about = self.about,
            body = self.body,
        )
    }
}
