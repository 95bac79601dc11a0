package access

import "serasi/node/casework"

// needs says which scope lets a token do an action. An action that is missing
// here can be done by no token.
var needs = map[casework.Action]Scope{
	casework.Find:          ScopeRead,
	casework.ReadCase:      ScopeRead,
	casework.FollowUp:      ScopeRead,
	casework.Export:        ScopeRead,
	casework.BreakGlass:    ScopeRead,
	casework.ReadAudit:     ScopeRead,
	casework.ReadStatus:    ScopeRead,
	casework.Oversee:       ScopeRead,
	casework.Register:      ScopeWrite,
	casework.WriteCase:     ScopeWrite,
	casework.Assign:        ScopeWrite,
	casework.Entrust:       ScopeWrite,
	casework.SetDuty:       ScopeWrite,
	casework.Erase:         ScopeWrite,
	casework.AddToCase:     ScopeWrite,
	casework.Confirm:       ScopeWrite,
	casework.GrantSecrecy:  ScopeWrite,
	casework.Review:        ScopeWrite,
	casework.KeepPrivacy:   ScopeWrite,
	casework.ReadReport:    ScopeRead,
	casework.FeedRegister:  ScopeRead,
	casework.WriteReport:   ScopeWrite,
	casework.SignReport:    ScopeWrite,
	casework.PrepareImport: ScopeWrite,
	casework.Import:        ScopeWrite,
	casework.PrepareOffer:  ScopeHandoff,
	casework.Offer:         ScopeHandoff,
	casework.PrepareAnswer: ScopeHandoff,
	casework.Answer:        ScopeHandoff,
	casework.Arrive:        ScopeHandoff,
	casework.ManageUsers:   ScopeNode,
	casework.ManageNode:    ScopeNode,
	casework.LeaveGroup:    ScopeNode,
	casework.SetUp:         ScopeWrite,
}
