//! Auto speed and the trail, with the browser's own clock, pointer and keys.

use e2e::{
    browser::Answer,
    lab::{led, run},
    story::type_line,
    words::{EN, fixed_part},
};
use model::present::headline::change::ChangeKind;

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_election_plays_by_itself_and_its_trail_leads_back() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "run 1s; put pet cat").await?;
    browser.eval("window.lab.play()").await?;
    type_line(&browser, "crash leader").await?;
    browser.sees(".trail .current", "leads").await?;
    browser.sees("[data-thing*='Tally(Votes)']", EN.rows.sides[1]).await?;

    browser.point_and_click(".trail .current", "").await?;
    browser.assert_focus(".trail").await?;
    browser.press("Home").await?;
    browser.sees(".say h1", &EN.change.title(ChangeKind::LeaderCrashed, "", "")).await?;
    browser.press("ArrowRight").await?;
    browser.sees(".say h1", fixed_part(EN.steps.timers_run[1])).await?;
    browser.sees(".say .more", fixed_part(EN.steps.timers_run[2])).await?;
    browser.sees("[role=status]", fixed_part(EN.steps.timers_run[1])).await?;
    assert_eq!(browser.eval("window.lab.state().playing").await?, false);

    browser.press("Tab").await?;
    browser.assert_focus(".scrubber input").await?;
    browser.assert_no_barriers("at a step").await?;
    browser.assert_quiet().await
}
