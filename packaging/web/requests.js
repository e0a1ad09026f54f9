// Asks the browser for what it may refuse, its full screen and its clipboard, and tells of a refusal.
'use strict';

/** Shows why something did not happen. `text` is offered for copying by hand. */
function tellOfRefusal(message, text = '') {
    element('refusalMessage').textContent = message;
    Object.assign(element('refusalText'), {value: text, hidden: !text});
    if (!element('refusal').open)
        element('refusal').showModal();
    element('refusalText').select();
}

/** Enters or leaves the browser's full screen. */
async function setFullScreen(program, isWanted) {
    if (isWanted === Boolean(document.fullscreenElement))
        return;
    if (!isWanted)
        return document.exitFullscreen();
    try {
        await document.documentElement.requestFullscreen(); // an iPhone lacks this function
    } catch {
        const isPresenting = program.noteFullScreenRefused();
        if (!isPresenting)
            tellOfRefusal(words('The browser does not give this page the full screen.', '浏览器不允许此页面全屏显示。'));
    }
}

/** Tells the program whenever the browser's full screen begins or ends, as it does with Esc. */
function watchFullScreen(program) {
    document.addEventListener('fullscreenchange', () => {
        program.noteFullScreen(Boolean(document.fullscreenElement));
        dispatchEvent(new Event('resize')); // the footer has come or gone
    });
}

/** Whether the current event is the key for Copy or Cut. The browser then also copies by itself. */
function isCopyKey() {
    const {type, key, ctrlKey, metaKey, shiftKey} = window.event ?? {};
    return type === 'keydown' && (ctrlKey || metaKey) && !shiftKey && /^[cx]$/i.test(key);
}

/**
 * Replaces Qt's call of the browser's clipboard. Qt passes one item per format, which browsers refuse, and it does not
 * tell the program of a refusal.
 */
function takeOverCopying(program) {
    const {clipboard} = navigator;
    const write = clipboard.write.bind(clipboard);
    let copies = 0;
    clipboard.write = async items => {
        if (window.event?.type === 'paste') // Qt writes back what it has just read
            return;
        const picture = items.find(({types}) => types.includes('image/png'));
        const text = picture ? '' : program.copiedText();
        const isCopiedByKey = !picture && isCopyKey();
        const copy = ++copies;
        const writing = picture ? write([picture]) : clipboard.writeText(text);
        const isAccepted = await writing.then(() => true, () => isCopiedByKey);
        if (copy !== copies)
            return;
        program.finishCopy(isAccepted);
        if (!isAccepted && picture)
            tellOfRefusal(words('The browser does not let this page copy the picture. Export it as a file instead.',
                                '浏览器不允许此页面复制图片。请改为将其导出为文件。'));
        else if (!isAccepted)
            tellOfRefusal(words('The browser does not let this page copy. You can copy the text from here.',
                                '浏览器不允许此页面复制。你可以从这里复制文本。'), text);
    };
}
