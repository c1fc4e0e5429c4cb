// Uses the page at random, as `monkey(seed)`. Each call of the result takes one step, and returns what it did.
(seed) => {
  let state = seed;
  const below = (n) => ((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) >>> 8) % n;
  const one = (list) => list[below(list.length)];
  const member = () => `n${1 + below(5)}`;
  const key = () => one(['a', 'b', '"two words"', '键', '/registry/pods/x', '""']);
  const commands = () => [
    `put ${key()} ${below(9)}`, `get ${key()} --prefix`, `del ${key()}`, `c2: watch ${key()}`, `c${2 + below(3)}: lock job`,
    `lease grant ${2 + below(9)}`, `compact ${1 + below(5)}`, 'defrag', `load 20/s ${one(['put', 'mix'])} --for=1s`,
    `crash ${member()}`, `restart ${member()}`, `pause ${member()}`, `resume ${member()}`, `isolate ${member()}`, `wipe ${member()}`,
    'heal', 'loss 20%', `member add n6 --peer-urls=http://127.0.0.1:23806${one(['', ' --learner'])}`, 'start n6',
    'run until leader', `run ${1 + below(900)}ms`, 'seek 0', `seek ${below(400)}`, 'undo', 'why', 'path', 'history',
    `branch ${1 + below(3)}`, `compare ${one(['1', '--pre-vote=false', 'off'])}`, 'odds 8 --for=2s leader n1',
    `rule ${one(['check-quorum', 'persist-before-answer'])} ${one(['on', 'off'])}`, `for i in 1 2; do etcdctl put k$i ${below(9)}; done`,
    `cluster ${one([1, 3, 5, 9])} --seed=${below(99)} --version=${one(['3.5', '3.6', '3.7'])}`,
  ];
  const press = (target, key) => target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  // these leave the page, or wait for a person
  window.confirm = () => below(2) === 0;
  window.print = HTMLInputElement.prototype.click = HTMLAnchorElement.prototype.click = () => {};
  const click = (selector) => {
    const place = document.querySelector('dialog[open]') ?? document.querySelector('#app');
    const target = one([...place.querySelectorAll(selector)].filter((it) => !it.disabled));
    target?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
    return `click ${target?.outerHTML.slice(0, 120)}`;
  };
  const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const point = (type, at, target = window) => {
    const { x, y, width, height } = at.getBoundingClientRect();
    target.dispatchEvent(new PointerEvent(type, { clientX: x + width / 2, clientY: y + height / 2, isPrimary: true, bubbles: true }));
  };
  const endings = {
    dropped: () => {},
    escaped: () => press(document.body, 'Escape'),
    cancelled: () => point('pointercancel', document.body),
    vanished: () => window.lab.run(one(['cluster 1', 'cluster 3', 'seek 0'])),
  };
  // how many drags have ended in each way
  window.drags = {};
  const drag = async (scene) => {
    const held = one([scene, ...scene.querySelectorAll('.movable, .member')]);
    point('pointerdown', held, held);
    for (let moves = 0; moves < 2; moves++) {
      point('pointermove', one([scene, ...scene.querySelectorAll('.member, [data-thing^=Number]')]));
      await frame();
    }
    const isDragging = () => document.querySelector('[data-thing="Grip(Ghost)"]');
    const count = (name) => window.drags[name] ?? 0;
    const [ending] = Object.keys(endings).sort((a, b) => count(a) - count(b));
    if (isDragging()) window.drags[ending] = count(ending) + 1;
    endings[ending]();
    await frame();
    point('pointerup', scene);
    if (isDragging()) throw new Error(`a drag is stuck after it was ${ending}`);
    return `drag ${held.dataset.thing}, ${ending}`;
  };
  return async (levels) => {
    const scene = document.querySelector('.middle .scene:has(.grip)');
    const [what, prompt] = [below(10), document.querySelector('.prompt input')];
    let did = one(commands());
    if (scene && below(4) === 0) {
      did = await drag(scene);
    } else if (what < 2) {
      window.lab.run(did);
    } else if (what < 4 && prompt) {
      prompt.value = did;
      prompt.dispatchEvent(new InputEvent('input', { bubbles: true }));
      await new Promise(requestAnimationFrame);
      press(prompt, 'Enter');
    } else if (what < 5) {
      did = location.hash = one(levels).replace('n1', member());
    } else if (what < 6) {
      press(document.body, (did = one(['Escape', ' ', 'ArrowLeft', 'ArrowRight', 'PageDown', 'PageUp'])));
    } else {
      did = click(what < 8 ? 'button' : 'main :is(button, [role=button], [tabindex]):not(.menu *)');
    }
    await frame();
    return did;
  };
}
