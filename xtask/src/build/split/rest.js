// The rest of the program shares memory, tables and functions with the first part. It comes as soon as that one runs;
// what needs it before waits for it, for a function cannot be called later.
const restAddress = new URL('PROGRAM_rest.wasm', import.meta.url);

function takeRest() {
    wasm.rest_there.value = 1;
}

export async function fetchRest() {
    try {
        const module = await WebAssembly.compileStreaming(fetch(restAddress));
        if (!wasm.rest_there.value) {
            await WebAssembly.instantiate(module, { first: wasm });
            takeRest();
        }
    } catch {
        // Without a network: it is asked for again when something needs it.
    }
}

function loadRest() {
    const request = new XMLHttpRequest();
    request.open('GET', restAddress, false);
    // A request that is waited for gives text only; so each byte is a letter.
    request.overrideMimeType('text/plain; charset=x-user-defined');
    try {
        request.send();
    } catch {
        throw new WebAssembly.RuntimeError('The rest of Slotlab could not be fetched: is there a network?');
    }
    const bytes = Uint8Array.from(request.responseText, (letter) => letter.charCodeAt(0) & 255);
    new WebAssembly.Instance(new WebAssembly.Module(bytes), { first: wasm });
    takeRest();
}
