//! The first lesson and the challenges, with a pointer.

use e2e::{Viewport, browser::Answer, visitor::arrive, words::EN};

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn in_a_frame_the_question_comes_after_the_trouble_that_you_cause() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=build-etcd.2&embed").await?;
    browser.sees(".play-trouble", "cut the power").await?;
    assert_eq!(browser.eval("!!document.querySelector('.predict')").await?, false);

    browser.point_and_click(".play-trouble", "").await?;
    browser.point_and_click(".choice-row button", "Dog, from the log").await?;
    browser.point_and_click(".see", EN.lesson.see).await?;
    browser.sees(".choice-row.guess.true", "on the disk too").await?;
    browser.assert_no_barriers("the first lesson").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn each_challenge_has_its_goals_its_hint_and_the_prompt_in_sight() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=challenges.1").await?;
    for number in 1..=12 {
        browser.point_and_click(&format!(".rungs button:nth-child({number})"), "").await?;
        for (part, text) in
            [(".lesson h2", "?"), (".goal button", EN.lesson.hint), (".client-card input", "")]
        {
            browser.assert_in_sight(part, text).await?;
        }

        browser.point_and_click(".goal button", EN.lesson.hint).await?;
        for part in [".goal li", ".goal .hint"] {
            browser.assert_in_sight(part, "").await?;
        }
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_win_is_counted_and_remembered() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=challenges.1").await?;
    browser.sees(".goal", "").await?;
    e2e::lab::run(&browser, "crash leader; run 5s").await?;
    browser.assert_in_sight(".win", "1 move").await?;

    browser.point_and_click(".forward", "").await?;
    browser.reload().await?;
    browser.sees(".rungs .solved + [aria-current]", "2").await?;
    browser.assert_no_barriers("a challenge").await?;
    browser.assert_quiet().await
}
