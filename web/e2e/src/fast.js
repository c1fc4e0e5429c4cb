// Makes the page's waits this many times shorter. A timer fires early, and the clock jumps to the
// time at which it was due. Work takes as long as before, so the page doesn't find its machine slow.
times => {
    const realNow = performance.now.bind(performance), realTimeout = setTimeout;
    let skipped = 0;
    performance.now = () => realNow() + skipped;
    window.setTimeout = (call, ms = 0, ...rest) => {
        const due = performance.now() + ms;
        return realTimeout(() => {
            skipped += Math.max(0, due - performance.now());
            call(...rest);
        }, ms / times);
    };

    // The page starts its animations by its own clock, and the browser plays them by the real one.
    const { animate } = Element.prototype;
    const { set } = Object.getOwnPropertyDescriptor(Animation.prototype, 'startTime');
    Element.prototype.animate = function (...all) {
        const animation = animate.apply(this, all);
        animation.playbackRate = times;
        return Object.defineProperty(animation, 'startTime', {
            set(ms) { set.call(animation, realNow() + (ms - performance.now()) / times); },
        });
    };
}
