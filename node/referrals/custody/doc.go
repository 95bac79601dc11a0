// Package custody proves to people outside the federation which balai was responsible for a case.
//
//	file.go     the file: events of the ledger, the words of witnesses, the issuer's seal
//	verify.go   what a file proves, found out with no node and no network
//	service.go  how a node makes sheet and file, and is a witness for others
//
// Three things hold a file together. The events carry their own signatures and each names the one
// before, back to the charter whose hash is the federation's fingerprint: none can be forged, or left
// out in the middle. The seal covers every byte. That nothing is missing at the end, and that the
// times are the ledger's, no signed command can show: for this the issuer and other balai each sign
// that their own ledger gave exactly these events, and until when.
//
// The feature stores nothing.
package custody
