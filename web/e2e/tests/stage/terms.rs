//! The logs alone, and the choice of a candidate in Figure 7.

use account::steps::rounds::Reason;
use e2e::{
    browser::Answer,
    lab::{led, run},
    level::learn,
    words::EN,
};

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn in_figure_7_one_candidate_loses_and_another_repairs_the_logs() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.fast_forward().await?;
    learn(&browser, "elections").await?;
    browser.point_and_click(".kinds .more", "").await?;
    browser.point_and_click(".kinds button", "Figure 7").await?;
    browser.sees(".own-words", "16 higher").await?;

    browser.point_and_click(".candidates button", "n7").await?;
    browser.sees("[data-thing^='n7/'][data-thing*=verdict]", "lost").await?;
    browser
        .sees("[data-thing^='n3/'][data-thing*=reason]", EN.rows.reason(Reason::HigherLastTerm))
        .await?;

    browser.point_and_click(".candidates button", "n1").await?;
    run(&browser, "run 500ms").await?;
    browser.sees("[data-thing^='n7/'][data-thing*=reason]", &EN.rows.probe_matches(19)).await?;
    browser.assert_no_barriers("in the logs alone").await?;

    browser.point_and_click(".logs-switch", EN.rows.with_stores).await?;
    browser.sees("[data-thing='Title(Revision)']", EN.ring.store).await?;
    browser.point_and_click(".logs-switch", EN.rows.logs_alone).await?;
    browser.sees("[data-thing='Title(Index)']", "term").await?;
    browser.assert_quiet().await
}
