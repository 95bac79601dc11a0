// Package officer implements offline signing for federation officers: the key and its name, the request that a
// server writes, its description in plain words, and the signed answer.
//
// A request comes from a server that may be compromised. Its description is therefore derived from
// the bytes that are signed, and says where something is only the server's claim.
//
// The package is also built for Windows and macOS, so it imports no storage and no network code.
package officer
