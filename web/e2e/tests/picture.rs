//! Saves the pictures of the README and the guide through the page's own menu, and the first screen: `cargo xtask picture`.

use e2e::{
    Browser, Site, Viewport,
    browser::Answer,
    export::{drop_lesson, save},
    first_screen::{self, LANGUAGES, WINDOWS},
    lab::lead,
    words::EN,
};
use std::{env, fs};

/// Opens the page on a cluster with a leader.
async fn studio() -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.viewport(Viewport { width: 1280, height: 720, mobile: false }).await?;
    lead(&browser, &site, 3, 7).await?;

    let has_inter = "new FontFace('probe', 'local(Inter), local(\"Inter Regular\")').load().then(() => true, () => false)";
    assert_eq!(
        browser.eval(has_inter).await?,
        true,
        "install the typeface Inter: on Debian, fonts-inter"
    );
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "writes docs/put.gif: cargo xtask picture"]
async fn the_animation_shows_a_partition_or_the_given_lesson() -> Answer {
    let (_site, browser) = studio().await?;
    let given = env::var_os("PICTURE_LESSON").map(fs::read_to_string).transpose()?;
    drop_lesson(&browser, given.as_deref().unwrap_or(include_str!("given/animation.md"))).await?;
    Ok(fs::write(e2e::root().join("docs/put.gif"), save(&browser, "gif-of-all").await?)?)
}

#[tokio::test]
#[ignore = "writes pictures in docs/: cargo xtask picture"]
async fn three_slides_show_a_partition_a_read_index_and_generations() -> Answer {
    let (_site, browser) = studio().await?;
    // a file's name, a slide of the lecture, a text in its scene, and commands that lead on from its start
    for (name, slide, text, commands) in [
        ("partition", 6, EN.rows.by_index, ""),
        ("read-index", 11, &EN.rows.read_index(10), "run until read-index-known n2"),
        ("generations", 17, "pet", ""),
    ] {
        browser.eval(&format!("location.hash = '#lesson=how-etcd-works.{slide}&hall'")).await?;
        browser
            .until(&format!("!!document.querySelector('.dot:nth-child({slide})[aria-current]')"))
            .await?;
        if !commands.is_empty() {
            browser.eval(&format!("window.lab.run('{commands}')")).await?;
        }
        browser.sees(".scene", text).await?;
        fs::write(e2e::root().join(format!("docs/{name}.png")), save(&browser, "png").await?)?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "writes pictures in docs/: cargo xtask picture"]
async fn the_guide_has_a_picture_of_each_other_view() -> Answer {
    let (_site, browser) = studio().await?;
    drop_lesson(&browser, include_str!("given/stills.md")).await?;
    for name in ["ring", "terms", "lanes", "wal"] {
        fs::write(e2e::root().join(format!("docs/{name}.png")), save(&browser, "png").await?)?;
        browser.point_and_click(".lesson .forward", "").await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "writes static/first-screen.html: cargo xtask picture"]
async fn the_first_screen_is_saved_in_both_languages() -> Answer {
    let (site, _) = studio().await?;
    let mut pages = Vec::new();
    for language in LANGUAGES {
        let browser = Browser::start_frozen(language).await?;
        let mut screens = Vec::new();
        for window in WINDOWS {
            browser.visit(&site, window).await?;
            screens.push(browser.first_screen().await?);
        }

        let rings = String::from_iter(screens.iter().map(|it| format!("\n{}", it.ring)));
        pages.push(screens[0].frame.replace("{rings}", &(rings + "\n")) + "\n");
    }
    Ok(fs::write(first_screen::file(), pages.join("\n"))?)
}

#[tokio::test]
#[ignore = "writes docs/article.png: cargo xtask picture"]
async fn the_readme_has_a_picture_of_an_article() -> Answer {
    let (_site, browser) = studio().await?;
    browser.viewport(Viewport::LAPTOP).await?;
    browser.eval("location.hash = '#lesson=build-etcd.2'").await?;
    browser.sees(".in-use .scene", "WAL").await?;
    browser.drawn().await?;
    Ok(fs::write(e2e::root().join("docs/article.png"), browser.driver.screenshot_as_png().await?)?)
}
