//! Lessons from a reader's point of view, from the catalogue to the last step.

use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    lab::{READY, led, run},
    level::{enter, learn, tap},
    story::{click, click_in},
    visitor::arrive,
    words::EN,
};
use serde_json::json;

/// Opens the main lesson of the first topic.
async fn open_main_lesson(browser: &Browser) -> Answer {
    learn(browser, "writes").await?;
    tap(browser, ".banner button").await?;
    browser.until("!!document.querySelector('.lesson')").await
}

/// Returns the selector of each lesson's button, with its topic.
async fn lessons(browser: &Browser) -> Answer<Vec<(String, String)>> {
    tap(browser, ".to-learn").await?;
    browser.sees(".topic", "").await?;
    let topics = "[...document.querySelectorAll('.topic')].map(it => it.dataset.page)";
    let mut lessons = Vec::new();
    for topic in serde_json::from_value::<Vec<String>>(browser.eval(topics).await?)? {
        learn(browser, &topic).await?;
        lessons.push((topic.clone(), ".banner button".into()));
        let more = browser.eval("document.querySelectorAll('.more-lessons li').length").await?;
        let more = (1..=more.as_u64().unwrap_or_default())
            .map(|at| format!(".more-lessons li:nth-child({at}) button"));
        lessons.extend(more.map(|button| (topic.clone(), button)));
    }
    Ok(lessons)
}

async fn there_is(browser: &Browser, what: &str) -> Answer<bool> {
    Ok(browser.eval(&format!("!!document.querySelector({})", json!(what))).await? == true)
}

/// Answers every question and reaches every goal. No step may have a barrier.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_lesson_is_read_by_keyboard_alone() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    let lessons = lessons(&browser).await?;
    assert_eq!(lessons.len(), 33);
    for (index, (topic, button)) in lessons.iter().enumerate() {
        let title = format!("{topic} {button}");
        enter(&browser, &format!(".links [data-page={topic}]")).await?;
        enter(&browser, button).await?;
        browser.until("!!document.querySelector('.lesson')").await?;
        let steps =
            browser.eval("document.querySelectorAll('.section:not(.side-figure)').length").await?;
        let steps = steps.as_u64().unwrap_or_default() as usize;
        assert!(steps > 3, "{title} has {steps} steps");
        for step in 1..=steps {
            println!("{title}, step {step}");
            let section = browser.scroll_to_section(step).await?;
            if there_is(&browser, &format!("{section} .predict")).await? {
                browser.tab_to(&format!("{section} .choice-row > button"), "").await?;
                browser.press("Enter").await?;
                browser.slide_to_end().await?;
                browser.sees(&format!("{section} .choice-row.true p"), "").await?;
                browser.sees(&format!("{section} .choice-row.guess p"), "").await?;
            }
            if there_is(&browser, &format!("{section} .goal")).await? {
                browser.tab_to(&format!("{section} .goal button"), EN.lesson.solution).await?;
                browser.press("Enter").await?;
                browser.slide_to_end().await?;
                browser.sees(&format!("{section} .goal.done"), "").await?;
            }
        }

        // axe takes longer than all the keys, and the lessons are made of the same few parts
        if index.is_multiple_of(sweep::size(6, 1)) {
            browser.assert_no_barriers(&title).await?;
        }
        browser.press("Escape").await?;
        // Esc returns to its topic
        let mark = if button.contains("banner") { ".links [aria-current]" } else { button };
        browser.sees(&format!("{mark} .done"), "").await?;
    }
    browser.assert_quiet().await
}

/// After a guess, an article marks the answers at once, and the cluster shows what happens.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_outcome_of_a_question_plays_on_the_screen() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    // a step keeps its picture, and no lanes open by themselves
    for (step, picture) in
        [("07-taken-back.2", ".in-use .rows-view"), ("09-one-way.2", ".in-use .canvas .scene")]
    {
        browser.open("about:blank").await?;
        browser.open(&format!("{}#lesson={step}", site.url)).await?;
        browser.until("!!document.querySelector('.predict')").await?;
        // records all moments that are shown once an answer is marked
        let watch = "window.seen = new Set(), window.watching = setInterval(() => {
            if (document.querySelector('.choice-row.true')) seen.add(window.lab.state().moment); }, 10), 0";
        browser.eval(watch).await?;
        browser.eval("document.querySelector('.in-use .choice-row button').click()").await?;
        browser.until(&format!("!!document.querySelector('{picture}')")).await?;
        browser.sees(".choice-row.true > *", "").await?;
        browser.until("window.seen.size >= 10").await?;
    }
    browser.assert_quiet().await
}

/// In a lecture, the button to the next step stays in its place and visible in every window size, and so do the controls of the cluster.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_next_button_is_always_visible() -> Answer {
    for viewport in Viewport::ALL {
        let (_site, browser) = arrive(viewport, "#lesson=how-etcd-works").await?;
        browser.sees(".lesson nav .forward", "").await?;
        let next = "Object.values(document.querySelector('.lesson nav .forward').getBoundingClientRect().toJSON()).map(Math.round)";
        let place = browser.eval(next).await?;
        let seen = |what: &str| {
            format!(
                "(it => it.top >= 0 && it.left >= 0 && it.bottom <= innerHeight && it.right <= innerWidth)
                    (document.querySelector('{what}').getBoundingClientRect())"
            )
        };
        for step in 1..=4 {
            for what in [".lesson nav .forward", ".transport .play", ".middle"] {
                let found = browser.eval(&seen(what)).await?;
                assert_eq!(found, true, "{what} at {viewport:?}, step {step}");
            }
            assert_eq!(browser.eval(next).await?, place, "it moved at {viewport:?}, step {step}");
            for scheme in Scheme::ALL {
                browser.prefers(scheme, false).await?;
                browser
                    .shot(&format!("lesson-{step}-{}-{}", viewport.width, scheme.name()))
                    .await?;
            }
            browser.act(&format!("location.hash = 'lesson=how-etcd-works.{}'", step + 1)).await?;
            browser
                .until(&format!(
                    "document.querySelector('.lesson small').innerText.startsWith('{} of')",
                    step + 1
                ))
                .await?;
        }
        browser.assert_quiet().await?;
    }
    Ok(())
}

/// On a phone, the choices push the picture out of sight, and a guess brings it back.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_figure_is_in_sight_while_its_result_plays() -> Answer {
    let phone = Viewport { width: 390, height: 664, mobile: true };
    let (_site, browser) = arrive(phone, "#lesson=05-compacted.2").await?;
    browser.point_and_click(".in-use .choice-row:last-child > button", "").await?;
    let is_whole = "(it => it.top >= 45 && it.bottom <= innerHeight)
        (document.querySelector('.in-use .figure').getBoundingClientRect())";
    browser.until(is_whole).await
}

/// Readers can break whatever they like and return to the step with one click. Their earlier work is kept.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_lesson_can_be_left_and_found_again() -> Answer {
    let browser = Browser::start().await?;
    browser.open(&e2e::single_file()).await?;
    browser.until(READY).await?;
    run(&browser, "run until leader").await?;
    run(&browser, "put precious work").await?;
    open_main_lesson(&browser).await?;
    browser.eval("window.lab.pause()").await?;
    let down = "window.lab.state().members.filter(member => !member.alive).length";
    let before = browser.eval(down).await?;
    run(&browser, "crash n1").await?;
    assert_ne!(browser.eval(down).await?, before);
    click(&browser, EN.lesson.reset).await?;
    browser.until(&format!("{down} === {before}")).await?;
    click_in(&browser, "header.top", EN.learn.play).await?;
    browser.until("window.lab.text().includes('put precious work')").await?;
    browser.assert_only_asks(&e2e::single_file()).await?;
    browser.assert_quiet().await
}

/// The glossary uses a cluster of its own, and the reader's work is there again afterwards. The step also survives a reload, in
/// every language.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_reader_returns_to_their_work_after_looking_something_up() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&format!("{}#lesson=02-one-slow-disk.5&lang=en", site.url)).await?;
    browser.until("!!document.querySelector('.lesson .goal')").await?;
    browser.eval("window.lab.pause()").await?;
    run(&browser, "put mine 1 --endpoints=n1").await?;
    let done = browser.eval("window.lab.digest()").await?;
    click(&browser, EN.lesson.hint).await?;
    browser.eval("document.querySelector('.goal').mine = true").await?;
    browser.eval("document.querySelector('.in-use .word-term').click()").await?;
    browser.until("!!document.querySelector('.meaning')").await?;
    assert_eq!(browser.eval("document.querySelector('.goal').mine").await?, true, "drawn anew");
    click(&browser, EN.lesson.show_term).await?;
    browser.until("!document.querySelector('.lesson .goal')").await?;
    browser.point_and_click(".language", "").await?;
    browser.until("document.documentElement.lang === 'zh-Hans'").await?;
    browser.eval("document.querySelector('.lesson nav .forward').click()").await?;
    browser.until("!!document.querySelector('.lesson .goal')").await?;
    assert_eq!(browser.eval("window.lab.digest()").await?, done);
    let place = "[location.hash, document.elementFromPoint(innerWidth / 2, innerHeight / 3)
        ?.closest('.section')?.querySelector('h2').innerText]";
    browser.until("location.hash === '#lesson=02-one-slow-disk.5&lang=zh'").await?;
    browser.scroll_to_section(6).await?;
    browser.until("location.hash === '#lesson=02-one-slow-disk.6&lang=zh'").await?;
    let here = browser.eval(place).await?;
    browser.eval("{ delete window.lab; location.reload() }").await?;
    browser.until(READY).await?;
    browser.until(&format!("JSON.stringify({place}) === JSON.stringify({here})")).await?;
    browser.assert_quiet().await
}

/// If readers scroll on while another language is loading, they continue there in the new language.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_next_step_opens_while_another_language_is_loading() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&format!("{}#lesson=07-taken-back.2", site.url)).await?;
    browser.until("!!document.querySelector('.lesson')").await?;
    browser.cdp("Network.enable", json!({})).await?;
    browser.cdp("Network.setBypassServiceWorker", json!({ "bypass": true })).await?;
    let slow = json!({ "offline": false, "latency": 1500, "downloadThroughput": -1, "uploadThroughput": -1 });
    browser.cdp("Network.emulateNetworkConditions", slow).await?;
    browser.point_and_click(".language", "").await?;
    browser.until("document.documentElement.lang === 'zh-Hans'").await?;
    let section = browser.scroll_to_section(3).await?;
    browser.until("location.hash === '#lesson=07-taken-back.3&lang=zh'").await?;
    browser.until("/[一-龥]/.test(document.querySelector('.lesson h2').innerText)").await?;
    browser.assert_in_sight(&format!("{section} > h2"), "").await?;
    browser.assert_quiet().await
}

/// If the lessons can't be loaded, *Learn* says so. Its button tries again, and then the topics appear.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn lessons_that_fail_to_load_are_requested_again() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    browser.cdp("Network.enable", json!({})).await?;
    browser.cdp("Network.setBypassServiceWorker", json!({ "bypass": true })).await?;
    browser.cdp("Network.setBlockedURLs", json!({ "urls": ["*/lessons-*"] })).await?;
    click(&browser, EN.learn.name).await?;
    browser.until("!!document.querySelector('.learn [role=alert]')").await?;
    browser.cdp("Network.setBlockedURLs", json!({ "urls": [] })).await?;
    browser.eval("document.querySelector('.learn [role=alert] button').click()").await?;
    browser.until("document.querySelectorAll('.topic').length === 9").await
}

/// Browsers limit how often a page may change its address. Our Chromium has that limit switched off, so this test counts.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_address_is_written_once_per_step_and_not_while_time_runs() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&format!("{}#lesson=07-taken-back.1", site.url)).await?;
    browser.until("!!document.querySelector('.lesson')").await?;
    browser.until(READY).await?;
    let count = "{ window.writes = 0; navigation.addEventListener('navigate', () => writes++) }";
    browser.eval(count).await?;
    for step in [2, 3] {
        browser.scroll_to_section(step).await?;
        browser.until(&format!("location.hash.includes('07-taken-back.{step}')")).await?;
    }
    let moment = browser.eval("window.lab.state().moment").await?;
    browser.eval("window.lab.play()").await?;
    browser.until(&format!("window.lab.state().moment > {moment} + 10")).await?;
    assert_eq!(browser.eval("writes").await?, 2);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_line_ends_with_the_hyphens_of_a_flag() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    let flag = "[...document.querySelectorAll('.article p code')].find(it => it.textContent === '--prefix')";
    let lines = format!(
        "Array.from({{ length: 200 }}, (_, more) => {{
            {flag}.closest('p').style.width = `${{200 + more}}px`;
            return new Set([...{flag}.getClientRects()].map(box => box.top)).size;
        }})"
    );
    for address in ["#lesson=13-a-get.5", "lessons/en/13-a-get.html"] {
        browser.open(&format!("{}{address}", site.url)).await?;
        browser.until(&format!("!!{flag}")).await?;
        assert_eq!(browser.eval(&lines).await?, json!(vec![1; 200]), "{address}");
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_space_between_two_marked_words_is_kept() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=19-one-ready.1").await?;
    browser
        .until("document.querySelector('.lesson')?.innerText.includes('Write Entries and')")
        .await
}
