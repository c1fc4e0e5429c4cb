//! Saves pictures through the page's menu, and reads them.

use crate::{
    Browser,
    browser::Answer,
    level::{stop_at_step, tap},
};
use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::Value;
use std::time::Duration;

/// Keeps the next download in `window.saved`, as a data URL.
const CATCH_DOWNLOAD: &str = "(() => {
    window.saved = null;
    URL.createObjectURL = blob => {
        const reader = new FileReader();
        reader.onload = () => { window.saved = reader.result; };
        reader.readAsDataURL(blob);
        return '';
    };
    HTMLAnchorElement.prototype.click = function () {
        if (this.href.startsWith('data:')) window.saved = this.href;
    };
})()";
const TIMEOUT: Duration = Duration::from_secs(240);

/// Chooses the line of the menu with this name, and returns the file that it saves.
pub async fn save(browser: &Browser, item: &str) -> Answer<Vec<u8>> {
    browser.eval(CATCH_DOWNLOAD).await?;
    tap(browser, &format!("[data-menu=share] [data-item={item}]")).await?;
    browser.until_within("!!window.saved", TIMEOUT).await?;
    Ok(decode(&browser.eval("window.saved.split(',')[1]").await?))
}

/// Returns the bytes of a string in base64.
pub fn decode(text: &Value) -> Vec<u8> {
    STANDARD.decode(text.as_str().expect("a string")).expect("base64")
}

/// Returns the mean of each channel in each of 32×18 squares of a PNG. Two programs never agree on single pixels.
pub async fn mean_colours(browser: &Browser, png: &[u8]) -> Answer<Vec<u8>> {
    let means = "async base64 => {
        const image = Object.assign(new Image(), { src: 'data:image/png;base64,' + base64 });
        await image.decode();
        const [width, height, side] = [1280, 720, 40];
        const context = new OffscreenCanvas(width, height).getContext('2d');
        context.drawImage(image, 0, 0, width, height);
        const sums = Array(width * height * 4 / side ** 2).fill(0);
        context.getImageData(0, 0, width, height).data.forEach((byte, at) => {
            const [column, row] = [Math.floor(at / 4 % width / side), Math.floor(at / 4 / width / side)];
            sums[(row * width / side + column) * 4 + at % 4] += byte;
        });
        return sums.map(sum => Math.round(sum / side ** 2));
    }";
    Ok(serde_json::from_value(
        browser.eval(&format!("({means})('{}')", STANDARD.encode(png))).await?,
    )?)
}

/// Opens a teacher's own lesson, as if its file were dropped on the page.
pub async fn drop_lesson(browser: &Browser, text: &str) -> Answer {
    let drop = format!(
        "{{ const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([{}], 'mine.md'));
            dispatchEvent(new DragEvent('drop', {{ dataTransfer }})); }}",
        Value::from(text)
    );
    browser.eval(&drop).await?;
    browser.until("!!document.querySelector('.lesson')").await
}

/// Returns the frames of a GIF in the size of a slide, with red, green, blue and alpha for each pixel.
pub fn gif_frames(file: &[u8]) -> Vec<gif::Frame<'static>> {
    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let decoder = options.read_info(file).expect("a GIF");
    assert_eq!((decoder.width(), decoder.height()), (1280, 720));
    decoder.into_iter().map(|frame| frame.expect("a whole frame")).collect()
}

/// Returns true if a frame writes a caption, in the ink of the light theme.
pub fn has_caption(frame: &gif::Frame) -> bool {
    const CAPTION_BOTTOM: u16 = 100;
    const INK: [u8; 4] = [0x1a, 0x21, 0x30, 0xff];
    let pixels = usize::from(CAPTION_BOTTOM.saturating_sub(frame.top)) * usize::from(frame.width);
    frame.buffer.chunks(4).take(pixels).filter(|pixel| *pixel == INK).count() > 300
}

/// Saves one step of a story as a GIF, which must have a caption and motion below it.
pub async fn check_gif_of_step(browser: &Browser) -> Answer {
    browser.eval("location.hash = '#story=put.n1.2'").await?;
    stop_at_step(browser, 2).await?;
    let frames = gif_frames(&save(browser, "gif-of-step").await?);
    assert!(has_caption(&frames[0]));
    assert!(frames.len() > 5 && !frames[1..].iter().any(has_caption), "{} frames", frames.len());
    Ok(())
}
