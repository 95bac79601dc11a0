// Package partner manages outgoing referrals and the partner organisations that receive them and run no node:
// hospitals, welfare institutions, social offices and the police. A referral there is a letter with a reply
// code; the answer is entered by our own people, or by the partner with the code, so that this loop closes too.
//
// The ledger knows none of it; other balai get only the list of LKS. Whoever has
// a reply code may answer that one letter and learns nothing of a person by it.
//
// The feature does not know how letters look or how pages are served.
package partner
