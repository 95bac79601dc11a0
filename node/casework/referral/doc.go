// Package referral holds the words for sending a person on: a Handoff to another
// balai, an Outside referral to a partner, and either one Prepared for the head
// to sign. Doors and letters use them without knowing the ledger. It is ground
// floor: no I/O, no clock. The use cases are in node/handoff and node/partner.
package referral
