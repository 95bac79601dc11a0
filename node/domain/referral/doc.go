// Package referral defines the types for referrals: a Handoff to another balai, a PartnerReferral to a
// partner, and a Draft of either for the head to sign. Pages, APIs and letters use them without knowing the
// ledger. It uses no I/O and no clock. The use cases are in node/referrals/handoff and node/referrals/partner.
package referral
