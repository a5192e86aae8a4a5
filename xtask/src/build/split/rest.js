// The rest of the program shares memory, tables and functions with the first part. It comes as soon as that one runs,
// except in an embed. What needs it before waits for it, for a function cannot be called later.
const restAddress = new URL('PROGRAM_rest.wasm', import.meta.url);

function takeRest() {
    wasm.rest_there.value = 1;
}

let restModule;

const refused = (status) => new WebAssembly.RuntimeError(`The rest of Slotlab could not be fetched: HTTP ${status}. Reload the page.`);

/** Also before the first part runs, for whoever will need the rest at once. */
export async function compileRest() {
    if (restModule) return;
    const response = await fetch(restAddress);
    if (!response.ok) throw refused(response.status);
    restModule = await WebAssembly.compile(await response.arrayBuffer());
}

export async function fetchRest() {
    try {
        await compileRest();
        if (!wasm.rest_there.value) {
            await WebAssembly.instantiate(restModule, { first: wasm });
            takeRest();
        }
    } catch {
        // Without a network: it is asked for again when something needs it.
    }
}

function loadRest() {
    new WebAssembly.Instance(restModule ?? new WebAssembly.Module(restAtOnce()), { first: wasm });
    takeRest();
}

function restAtOnce() {
    dispatchEvent(new Event('slotlab:late'));
    const request = new XMLHttpRequest();
    request.open('GET', restAddress, false);
    // A request that is waited for gives text only; so each byte is a letter.
    request.overrideMimeType('text/plain; charset=x-user-defined');
    try {
        request.send();
    } catch {
        throw new WebAssembly.RuntimeError('The rest of Slotlab could not be fetched: is there a network?');
    }
    if (request.status !== 200) throw refused(request.status);
    return Uint8Array.from(request.responseText, (letter) => letter.charCodeAt(0) & 255);
}
