package partnerintake

import (
	"slices"

	"serasi/node/domain"
)

// Role is what somebody is at a partner. The words are stored.
type Role string

// The roles at a partner.
const (
	Facilitator Role = "fasilitator" // a volunteer in a village
	FrontOffice Role = "front office"
	BackOffice  Role = "back office"
	Clerk       Role = "staf"          // of a Dinsos or an LKS
	SectionHead Role = "kepala bidang" // gives the initials
	Manager     Role = "manajer"       // also a koordinator, kepala dinas or ketua

	// Program is the role of the partner's own system. No account has it.
	Program Role = "aplikasi"
)

// Roles are all roles at a partner.
var Roles = []Role{Facilitator, FrontOffice, BackOffice, Clerk, SectionHead, Manager}

// Right is something that the partners' permission table decides about.
type Right string

// The rights at a partner. None reaches beyond the agent's own partner.
const (
	MayDraft   Right = "draft"   // write a referral, follow it, write to the balai about it
	MaySeeAll  Right = "see all" // also the referrals that colleagues wrote
	MayCheck   Right = "check"
	MayInitial Right = "initial"
	MaySign    Right = "sign"   // and so send; withdraw
	MayVisit   Right = "visit"  // write a visit of after-care
	MayReply   Right = "reply"  // read and answer what the balai referred to the partner
	MayCount   Right = "places" // say how many places an LKS has free
)

// Rights are all rights at a partner.
var Rights = []Right{MayDraft, MaySeeAll, MayCheck, MayInitial, MaySign, MayVisit, MayReply, MayCount}

// permissions is the whole table. A manager may take every step, because many a Puskesos is one person.
var permissions = map[Role][]Right{
	Facilitator: {MayDraft, MayVisit},
	FrontOffice: {MayDraft, MaySeeAll},
	BackOffice:  {MayDraft, MaySeeAll, MayCheck, MayVisit, MayReply},
	Clerk:       {MayDraft, MaySeeAll, MayCheck, MayVisit, MayReply, MayCount},
	SectionHead: {MayDraft, MaySeeAll, MayCheck, MayInitial, MayReply},
	Manager:     Rights,
	Program:     {MayDraft, MaySeeAll, MaySign},
}

// May reports whether the role has a right.
func (r Role) May(right Right) bool { return slices.Contains(permissions[r], right) }

// rolePrefix keeps the stored role of an agent apart from every role of the staff.
const rolePrefix = "mitra "

func (r Role) stored() []domain.Role { return []domain.Role{domain.Role(rolePrefix + r)} }
