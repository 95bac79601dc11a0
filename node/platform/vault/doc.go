// Package vault implements encryption at rest, and manages its keys.
//
// There are three layers. A root secret comes from a [Source] and lies in the data
// folder only encrypted for the recovery key. Root and a small epoch file
// give the KEK of an epoch, which lives in memory only. The KEK wraps data keys, one per
// owner, and data keys seal rows and files. Deleting a wrapped key from a database
// destroys nothing, because old pages keep it; replacing the epoch file destroys every key
// that was not wrapped anew. That is a turn: [Vault.Prepare], [Vault.Rewrap],
// [Vault.Commit].
//
// Most callers want [Open], and then only what node/platform/store asks for. The feature
// knows nothing of cases, tables or the database, and imports nothing of ours.
package vault
