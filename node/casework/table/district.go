package table

// The tables of what partners send, and of their accounts.
const (
	PartnerReferrals     Name = "partner referrals"      // owner and id: the referral, which is shredded by itself
	PartnerReferralCards Name = "partner referral cards" // owner: NodeOwner; id: the referral; nothing of a person
	SenderNumbers        Name = "sender numbers"         // owner: NodeOwner; id: hash of a sender's number, and the case

	// OfPartners stands before Users, Sessions and Settings in the tables of partners' accounts.
	OfPartners Name = "partner "
)
