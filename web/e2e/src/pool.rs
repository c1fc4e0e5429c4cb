//! Hands a running Chromium from test to test, because starting one takes longer than many tests.
//!
//! Tests still don't see each other. Each gets a new tab, which has its own emulation, scripts and
//! history, and all storage is cleared.

use crate::{Engine, browser::Answer, driver::Driver};
use serde_json::json;
use std::{
    sync::{Arc, Mutex, Weak},
    thread,
    time::Duration,
};
use thirtyfour::prelude::*;

/// A running browser. Dropping it closes it.
struct Session {
    driver: WebDriver,
    process: Driver,
}

impl Session {
    async fn start(engine: Engine, capabilities: Capabilities) -> Answer<Session> {
        // a connection belongs to the runtime of one test, so the next test couldn't use it
        let client = reqwest::Client::builder().pool_max_idle_per_host(0).timeout(REQUEST_TIMEOUT);
        let process = Driver::start(engine);
        let builder = WebDriver::builder(&process.url, capabilities).client(client.build()?);
        Ok(Session { driver: builder.connect().await?, process })
    }

    fn path(&self) -> String {
        format!("/session/{}", self.driver.session_id())
    }

    /// Leaves the page, which would go on playing. Returns false if the browser doesn't answer.
    fn leave_page(&self) -> bool {
        self.process.send("POST", &(self.path() + "/url"), r#"{"url": "about:blank"}"#)
    }

    /// Removes what the last test has left.
    async fn reset(&self) -> Answer {
        let driver = &self.driver;
        let old_tabs = driver.windows().await?;
        let new_tab = driver.new_tab().await?;
        for tab in old_tabs {
            driver.switch_to_window(tab).await?;
            driver.close_window().await?;
        }
        driver.switch_to_window(new_tab).await?;

        let everything = json!({ "origin": "*", "storageTypes": "all" });
        driver.cdp().send_raw("Storage.clearDataForOrigin", everything).await?;
        driver.cdp().send_raw("Browser.resetPermissions", json!({})).await?;

        // reading a log empties it
        driver.browser_log().await?;
        driver.get_log("performance").await.map(drop)
    }
}

impl Drop for Session {
    /// thirtyfour's own way sends the last request through a client whose runtime may be gone, and
    /// waits two minutes for the answer.
    fn drop(&mut self) {
        let _ = self.driver.clone().leak();
        if !self.process.send("DELETE", &self.path(), "") {
            eprintln!("the browser couldn't be closed");
        }
    }
}

const REQUEST_TIMEOUT: Duration = Duration::from_secs(120);

/// The browsers that no test is using.
type Pool = Mutex<Vec<Session>>;

/// Returns the pool. Only the running tests keep it alive, so the last one closes all browsers.
fn pool() -> Arc<Pool> {
    static POOL: Mutex<Weak<Pool>> = Mutex::new(Weak::new());
    let mut shared = POOL.lock().expect("no holder panics");
    let pool = shared.upgrade().unwrap_or_default();
    *shared = Arc::downgrade(&pool);
    pool
}

/// A browser, for as long as one test needs it.
pub(crate) struct Loan {
    session: Option<Session>,
    /// Where the browser goes afterwards.
    pool: Option<Arc<Pool>>,
}

impl Loan {
    /// Takes a Chromium from the pool, or starts one for it.
    pub async fn shared() -> Answer<Loan> {
        let pool = pool();
        let idle = pool.lock().expect("no holder panics").pop();
        let session = match idle {
            Some(session) => session.reset().await.map(|()| session)?,
            None => Session::start(Engine::Chromium, Engine::Chromium.capabilities()?).await?,
        };
        Ok(Loan { session: Some(session), pool: Some(pool) })
    }

    /// Starts a browser that ends with its test.
    pub async fn exclusive(engine: Engine, capabilities: Capabilities) -> Answer<Loan> {
        Ok(Loan { session: Some(Session::start(engine, capabilities).await?), pool: None })
    }

    pub fn driver(&self) -> WebDriver {
        self.session.as_ref().expect("only dropping takes it").driver.clone()
    }
}

impl Drop for Loan {
    fn drop(&mut self) {
        // a test that has failed may have left its browser in any state
        if let Some((pool, session)) = self.pool.take().zip(self.session.take())
            && !thread::panicking()
            && session.leave_page()
        {
            pool.lock().expect("no holder panics").push(session);
        }
    }
}
