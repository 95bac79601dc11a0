// Package partnerintake handles incoming referrals from partners: the desks of a district (SLRT, Puskesos), the
// social office (Dinsos) and welfare institutions (LKS).
//
// A [StaffService] is the side of the staff. A [PartnerService] is the side of the partners, who have accounts
// and a permission table of their own. The PartnerService takes an [Agent] and never a domain.Actor, so
// neither side can call the other's use cases.
//
// All that a program sends, first or later and by whichever API, is a [Message], and [PartnerService.Receive] decides about it.
//
// A partner hears of a case only through caseload.ProgressFor. If that says nothing, the partner
// sees its own number and the day, whether the person was declined, did not agree, is secret or was erased.
package partnerintake
