//! Saving a lesson or a story for slides, in English.

use figures::words;

words! {
    /// The lines of the menu, and the notices.
    pub struct ExportWords {
        print: "Print slides, or save them as a PDF…";
        gif_of_all: "Save all steps as a GIF";
        gif_of_step: "Save this step as a GIF";
        drawing: "Drawing the pictures…";
        cancel: "Cancel";
        too_long: "That GIF would last more than two minutes. Save one step at a time, or save the slides as a PDF.";
        step_too_long: "This step lasts more than two minutes, which is too long for a GIF. Split it into shorter steps, \
            or save the slides as a PDF.";
        failed: "Your browser couldn’t draw the picture. Save it as SVG, or try another browser.";
    }
}
