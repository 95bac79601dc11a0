package api

import "serasi/node/membership"

// The types of membership, which REST shares with the pages.
type (
	Decision     = membership.Decision
	Effect       = membership.Effect
	Estate       = membership.Estate
	Event        = membership.Event
	Head         = membership.Head
	HeldCase     = membership.HeldCase
	HeldReferral = membership.HeldReferral
	Invitation   = membership.Invitation
	Matter       = membership.Matter
	Member       = membership.Member
	MemberKey    = membership.MemberKey
	Membership   = membership.Membership
	Motion       = membership.Motion
	MotionTerms  = membership.MotionTerms
	Officer      = membership.Officer
	OpenMotion   = membership.OpenMotion
	Quorum       = membership.Quorum
	Realm        = membership.Realm
	Signature    = membership.Signature
)
