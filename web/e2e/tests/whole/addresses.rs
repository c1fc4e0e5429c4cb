//! Every view and every kind of link opens.

use e2e::{Browser, Site, browser::Answer, lab::READY};
use serde_json::json;

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_view_and_every_kind_of_link_opens() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    let mut open_kind = "";
    for line in include_str!("../given/addresses.txt").lines().filter(|it| !it.starts_with('#')) {
        let mut columns = line.split(" | ");
        let [address, selector, text] = [(); 3].map(|()| columns.next().unwrap_or_default());

        // A load takes seconds, so the open page goes from view to view. Other links get a new page,
        // in which nothing is left of the link before.
        let kind = address.split('=').next().unwrap_or(address);
        if kind != open_kind || !["view", "inside", "tool"].contains(&kind) {
            browser.open("about:blank").await?;
        }
        open_kind = kind;

        browser.open(&format!("{}#{address}", site.url)).await?;
        browser.until(READY).await?;
        browser.drawn().await?;
        browser.until(&format!("!!{}", e2e::visitor::find(selector, text))).await?;
        let refusal = browser.eval("document.querySelector('.notice.bad')?.innerText").await?;
        assert_eq!(refusal, json!(null), "{address}");
        browser.assert_quiet().await?;
    }
    Ok(())
}
