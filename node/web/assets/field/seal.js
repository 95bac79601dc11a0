// Encryption to the node's public key, which package phoneseal opens. The offline note uses it too.

/** @param {string} text */
export const utf8 = text => new TextEncoder().encode(text);

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  let text = '';
  for (let i = 0; i < bytes.length; i += 8192) text += String.fromCharCode(...bytes.subarray(i, i + 8192));
  return btoa(text);
}

/**
 * The private half of the pair never leaves this function, so the phone cannot open the result.
 * @param {string} nodeKey @param {string} purpose @param {string} writer @param {object} content
 */
export async function seal(nodeKey, purpose, writer, content) {
  const {subtle} = crypto;
  const curve = {name: 'ECDH', namedCurve: 'P-256'};
  const node = await subtle.importKey('raw', Uint8Array.from(atob(nodeKey), c => c.charCodeAt(0)), curve, false, []);
  const pair = await subtle.generateKey(curve, false, ['deriveBits']);
  const point = await subtle.exportKey('raw', pair.publicKey);
  const shared = await subtle.deriveBits({name: 'ECDH', public: node}, pair.privateKey, 256);
  const key = await subtle.deriveKey(
    {name: 'HKDF', hash: 'SHA-256', salt: point, info: utf8(purpose)},
    await subtle.importKey('raw', shared, 'HKDF', false, ['deriveKey']),
    {name: 'AES-GCM', length: 256}, false, ['encrypt']);
  const mode = {name: 'AES-GCM', iv: new Uint8Array(12), additionalData: utf8(writer)};
  const sealed = await subtle.encrypt(mode, key, utf8(JSON.stringify(content)));
  return toBase64(new Uint8Array(await new Blob([point, sealed]).arrayBuffer()));
}

const ecdh = {name: 'ECDH', namedCurve: 'P-256'};

/** A pair for what a phone seals to itself. */
export async function newKeyPair() {
  const pair = await crypto.subtle.generateKey(ecdh, true, ['deriveBits']);
  const key = toBase64(new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey)));
  return {key, secret: await crypto.subtle.exportKey('jwk', pair.privateKey)};
}

/** Opens what was sealed to the key of newKeyPair. @param {JsonWebKey} secret @param {string} purpose @param {string} writer @param {string} sealed */
export async function unseal(secret, purpose, writer, sealed) {
  const {subtle} = crypto;
  const bytes = Uint8Array.from(atob(sealed), c => c.charCodeAt(0));
  const point = bytes.subarray(0, 65);
  const theirs = await subtle.importKey('raw', point, ecdh, false, []);
  const shared = await subtle.deriveBits({name: 'ECDH', public: theirs}, await subtle.importKey('jwk', secret, ecdh, false, ['deriveBits']), 256);
  const key = await subtle.deriveKey(
    {name: 'HKDF', hash: 'SHA-256', salt: point, info: utf8(purpose)},
    await subtle.importKey('raw', shared, 'HKDF', false, ['deriveKey']),
    {name: 'AES-GCM', length: 256}, false, ['decrypt']);
  const plain = await subtle.decrypt({name: 'AES-GCM', iv: new Uint8Array(12), additionalData: utf8(writer)}, key, bytes.subarray(65));
  return JSON.parse(new TextDecoder().decode(plain));
}
