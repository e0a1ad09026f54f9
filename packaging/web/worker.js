// Service worker: isolates the page, without which browsers give it no threads, and keeps its files for times without
// a connection. Nothing else passes it, since the page asks for nothing from elsewhere.
'use strict';

const kFiles = 'flotilla';

function isolated(response) {
    if (response.type === 'opaqueredirect')
        return response;
    const headers = new Headers(response.headers);
    headers.set('Cross-Origin-Opener-Policy', 'same-origin');
    headers.set('Cross-Origin-Embedder-Policy', 'require-corp');
    return new Response(response.body, {status: response.status, statusText: response.statusText, headers});
}

/** Stores a file in place of its earlier versions, whose address differs after the question mark. */
async function keep(request, response) {
    const files = await caches.open(kFiles);
    await files.delete(request, {ignoreSearch: true});
    await files.put(request, response);
}

async function answer(event) {
    const {request} = event;
    const files = await caches.open(kFiles);
    const isVersioned = new URL(request.url).searchParams.has('v');
    const kept = await files.match(request, {ignoreSearch: !isVersioned});
    if (isVersioned && kept)
        return kept;
    try {
        const response = await fetch(request);
        if (response.ok)
            event.waitUntil(keep(request, response.clone()));
        return response;
    } catch (error) {
        if (kept)
            return kept;
        throw error;
    }
}

self.addEventListener('install', () => self.skipWaiting());
self.addEventListener('activate', event => event.waitUntil(self.clients.claim()));
self.addEventListener('fetch', event => {
    if (event.request.method === 'GET' && new URL(event.request.url).origin === location.origin)
        event.respondWith(answer(event).then(isolated));
});
