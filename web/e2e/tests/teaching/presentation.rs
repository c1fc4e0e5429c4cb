//! A lecture in presentation mode, with a remote that has only PageDown and PageUp.

use e2e::{
    Browser, Scheme, Site,
    browser::Answer,
    course::written,
    lab::{READY, run},
    sight::PROJECTOR,
    story::{choose, type_line},
    words::EN,
};
use model::state::story::stories::StoryId;
use serde_json::Value;

/// The lesson's step, the story's name, and the story's step and length.
const PLACE: &str = "(story => [[...document.querySelectorAll('.dot')].findIndex(it => it.ariaCurrent) + 1,
    document.querySelector('.say .where span')?.textContent ?? '', +(story?.step ?? 0), +(story?.steps ?? 0)])(document.querySelector('.story')?.dataset)";

async fn opened(address: &str) -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.fast_forward().await?;
    browser.viewport(PROJECTOR.0).await?;
    browser.prefers(Scheme::Light, true).await?;
    browser.open(&format!("{}#{address}", site.url)).await?;
    browser.until(READY).await?;
    Ok((site, browser))
}

/// Presses a key, and returns [`PLACE`].
async fn press(browser: &Browser, key: &str) -> Answer<(usize, String, u64, u64)> {
    browser.press(key).await?;
    Ok(serde_json::from_value(browser.eval(PLACE).await?)?)
}

/// Returns true if an element is there, and all of it is in sight.
async fn is_visible(browser: &Browser, selector: &str) -> Answer<bool> {
    let seen = format!(
        "(it => !!it && (({{ x, y, width, height }}) => [y + 4, y + height - 4].every(y =>
            it.contains(document.elementsFromPoint(x + width / 2, y).find(top => top.checkVisibility({{ opacityProperty: true }})))))(it.getBoundingClientRect()))
        (document.querySelector('{selector}'))"
    );
    Ok(browser.eval(&seen).await? == true)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_remote_control_steps_through_a_lesson_and_shows_every_result() -> Answer {
    let lesson = written("en").remove(0);
    let text =
        std::fs::read_to_string(e2e::root().join(format!("static/lessons/en/{}.md", lesson.name)))?;
    let has = |name: &str| -> Vec<usize> {
        let steps = text.split("\n## ").enumerate();
        steps.filter(|(_, step)| step.contains(name)).map(|(at, _)| at).collect()
    };
    let (_site, browser) = opened(&format!("lesson={}&hall", lesson.name)).await?;
    browser.until("!!document.querySelector('[data-present] .lesson')").await?;
    let (mut questions, mut results, mut solved) = (vec![], vec![], vec![]);
    for _ in 0..100 {
        super::class::page_down(&browser).await?;
        let step = browser.eval(&format!("{PLACE}[0]")).await?;
        let step: usize = serde_json::from_value(step)?;
        if step == 0 {
            break;
        }
        assert_eq!(browser.faults(PROJECTOR.1).await?, [""; 0], "step {step}");
        let has_result = is_visible(&browser, ".choice-row.true").await?;
        questions.extend((!has_result && is_visible(&browser, ".predict").await?).then_some(step));
        results.extend(has_result.then_some(step));
        solved.extend(is_visible(&browser, ".goal.done").await?.then_some(step));
    }
    questions.dedup();
    results.dedup();
    solved.dedup();
    assert_eq!(
        [questions, results, solved],
        [has("\npredict:"), has("\npredict:"), has("\ngoal:")]
    );
    browser.until("!document.querySelector('.lesson') && location.hash === '#hall'").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_remote_control_steps_through_the_examples_and_back() -> Answer {
    let (_site, browser) = opened("hall").await?;
    run(&browser, "run until leader").await?;
    browser.press("PageDown").await?;
    for name in [EN.story.of_member(StoryId::Put), EN.story.of_member(StoryId::PutAtFollower)] {
        browser.until(&format!("{PLACE}[1] === '{name}' && {PLACE}[2] === 1")).await?;
        let steps = browser.eval(&format!("{PLACE}[3]")).await?.as_u64().unwrap_or(0);
        assert!(steps > 5, "{name}");
        for step in 1..=steps {
            assert_eq!(browser.eval(&format!("{PLACE}[2]")).await?, step, "{name}");
            assert_eq!(browser.faults(PROJECTOR.1).await?, [""; 0], "step {step} of {name}");
            assert!(is_visible(&browser, ".say h1").await?, "step {step} of {name}");
            press(&browser, "PageDown").await?;
        }
    }
    browser.sees(".in-example:not(:has(.story))", "").await?;
    assert_eq!(press(&browser, "PageUp").await?.1, EN.story.of_member(StoryId::PutAtFollower));
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_remote_control_works_after_a_command_and_one_key_shows_the_text() -> Answer {
    let (_site, browser) = opened("lesson=01-three-machines.2").await?;
    browser.until("!!document.querySelector('.predict')").await?;
    choose(&browser, EN.page.present).await?;
    browser.until("location.hash === '#lesson=01-three-machines.2&hall'").await?;
    // if the browser refuses a second window, the notes open in this one
    browser.eval("void (window.open = () => null)").await?;
    for is_shown in [true, false] {
        press(&browser, "Shift+N").await?;
        assert_eq!(is_visible(&browser, ".prose").await?, is_shown);
    }
    press(&browser, "/").await?;
    type_line(&browser, "get pet").await?;
    assert!(is_visible(&browser, ".prompt:focus-within").await?);
    browser.sees(".detour button", "PageDown").await?;
    let covers_news =
        "document.querySelector('.lesson-text').checkVisibility({ opacityProperty: true })";
    assert_eq!(browser.eval(covers_news).await?, false);
    browser.press("PageDown").await?;
    browser.until("!document.querySelector('.detour')").await?;
    browser.press("PageDown").await?;
    browser.until("!!document.querySelector('.choice-row.true')").await?;
    // back to the question, and then to the step before
    assert_eq!(press(&browser, "PageUp").await?.0, 2);
    assert!(is_visible(&browser, ".see").await?);
    assert_eq!(press(&browser, "PageUp").await?.0, 1);
    choose(&browser, EN.page.present).await?;
    let mode = "[location.hash, parseInt(getComputedStyle(document.body).fontSize) < 28]";
    let off = [Value::from("#lesson=01-three-machines.1"), Value::from(true)];
    assert_eq!(browser.eval(mode).await?, Value::from(off.to_vec()));
    browser.assert_quiet().await
}

/// The controls that a class can see.
const CONTROLS: &str = "[...document.querySelectorAll('#app :is(button, summary, select)')].filter(it =>
    it.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && it.getBoundingClientRect().width > 0).length";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn free_play_is_a_slide_whose_verbs_appear_under_the_pointer() -> Answer {
    let (_site, browser) = opened("hall").await?;
    run(&browser, "run until leader").await?;
    let picture = "JSON.stringify(document.querySelector('.middle').getBoundingClientRect())";
    let before = browser.eval(picture).await?;

    browser.type_text("put pet ca").await?;
    browser.assert_in_sight(".prompt input", "").await?;
    browser.type_text("t").await?;
    browser.press("Enter").await?;
    browser.sees("p.request", "put pet cat → OK").await?;
    browser.assert_in_sight("p.request samp", "OK").await?;
    assert_eq!(browser.eval(CONTROLS).await?, 0);
    assert_eq!(browser.faults(PROJECTOR.1).await?, [""; 0]);

    browser.point_and_click(".client-card p.request code", "").await?;
    browser.point_and_click(".verbs button", "del").await?;
    browser.point_and_click(".prompt .run", "").await?;
    browser.sees("p.request", "del pet → 1").await?;
    assert_eq!(browser.eval(picture).await?, before);
    browser.assert_quiet().await
}
