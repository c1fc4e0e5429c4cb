//! A page without script.

use web::ui::prose::escape;

/// The text of a page, to which more is added.
pub struct Page {
    text: String,
}

impl Page {
    /// Starts a page. `about` is the text that search engines show.
    pub fn new(language: &str, title: &str, about: &str) -> Page {
        let (title, about) = (escape(title), escape(about));
        let text = format!(
            "<!DOCTYPE html>\n<html lang=\"{language}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'self'; style-src-attr 'unsafe-inline'\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <meta name=\"description\" content=\"{about}\">\n<title>{title}</title>\n\
             <link rel=\"stylesheet\" href=\"../lessons.css\">\n</head>\n<body class=\"printed\">\n"
        );
        Page { text }
    }

    pub fn add(&mut self, html: &str) {
        self.text.push_str(html);
        self.text.push('\n');
    }

    pub fn text(&self) -> String {
        format!("{}</body>\n</html>\n", self.text)
    }
}
