//! A page without script, with what search engines and previews of links read in its head.

use model::text::Words;
use web::ui::prose::escape;
use yew::{BaseComponent, LocalServerRenderer};

/// The folder of each language, its code, and its own name.
pub const LANGUAGES: [(&str, &str, &str); 2] = [("en", "en", "English"), ("zh", "zh-Hans", "中文")];

/// The pages of one language.
#[derive(Clone, Copy)]
pub struct Edition<'a> {
    pub words: Words,
    pub folder: &'a str,
    /// The address of the whole site, with a slash at its end.
    pub site: Option<&'a str>,
}

pub struct Page {
    /// Its file's name, without `.html`.
    pub name: String,
    pub title: String,
    /// The text that search engines and previews show.
    pub description: String,
    /// A page with only one of its figures, from which its preview is painted.
    pub preview: Option<String>,
    /// Otherwise, search engines are asked to leave it out.
    pub is_listed: bool,
    pub body: String,
}

/// Returns a component's markup.
pub fn render<Root: BaseComponent>(props: Root::Properties) -> String {
    let renderer = LocalServerRenderer::<Root>::with_props(props).hydratable(false);
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    tokio::task::LocalSet::new().block_on(&runtime, renderer.render())
}

impl Edition<'_> {
    /// Returns a page's address. Without the site's, it's relative to any other page.
    pub fn address(self, folder: &str, name: &str) -> String {
        format!("{}lessons/{folder}/{name}.html", self.site.unwrap_or("../../"))
    }

    /// Returns the name of a page's picture in `lessons/previews/`, without `.png`.
    pub fn preview_name(self, page: &Page) -> String {
        if page.preview.is_some() {
            format!("{}-{}", page.name, self.folder)
        } else {
            "ring".into()
        }
    }

    pub fn html(self, page: &Page) -> String {
        format!(
            include_str!("../../../static/paper.html"),
            language = self.words.code(),
            title = escape(&page.title),
            about = escape(&page.description),
            head = self.head(page),
            body = self.navigation(page) + &page.body,
        )
    }

    fn head(self, page: &Page) -> String {
        let own = escape(&self.address(self.folder, &page.name));
        let mut lines = vec![format!("<link rel=\"canonical\" href=\"{own}\">")];
        for (folder, code, _) in LANGUAGES {
            let address = escape(&self.address(folder, &page.name));
            lines.push(format!("<link rel=\"alternate\" hreflang=\"{code}\" href=\"{address}\">"));
        }

        // a preview needs its picture's whole address
        if let Some(site) = self.site {
            let picture =
                escape(&format!("{site}lessons/previews/{}.png", self.preview_name(page)));
            lines.push(format!("<meta property=\"og:url\" content=\"{own}\">"));
            lines.push(format!("<meta property=\"og:image\" content=\"{picture}\">"));
            lines.push("<meta name=\"twitter:card\" content=\"summary_large_image\">".into());
        }
        if !page.is_listed {
            lines.push("<meta name=\"robots\" content=\"noindex\">".into());
        }
        lines.join("\n") + "\n"
    }

    fn navigation(self, page: &Page) -> String {
        let others = LANGUAGES.iter().filter(|(folder, ..)| *folder != self.folder);
        let others = others.map(|(folder, code, name)| {
            format!("<a href=\"../{folder}/{}.html\" lang=\"{code}\">{name}</a>", page.name)
        });
        format!(
            "<nav><a href=\"../../index.html#lang={}\">etcdscope</a><a href=\"index.html\">{}</a>{}</nav>\n",
            self.folder,
            escape(self.words.print.index),
            String::from_iter(others),
        )
    }
}
