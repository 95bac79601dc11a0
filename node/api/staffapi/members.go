package staffapi

import (
	"strconv"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// MemberCalls returns the calls about the members and the ledger.
func MemberCalls(ledger Ledger, members Members, own Own) Calls {
	return func(a *API) { memberCalls{a, ledger, members, own}.memberRoutes() }
}

type memberCalls struct {
	*API
	ledger  Ledger
	members Members
	own     Own
}

func (a memberCalls) memberRoutes() {
	r, members, own := a.chapter("members"), a.members, a.own
	r.get("/members", "listMembers", domain.ReadStatus, folderToken).does("The balai of the federation",
		noInput(func(c call) ([]membership.Member, error) { return members.Members(c, c.by) }))
	r.post("/invitations", "invite", domain.ManageNode, forRoot, created, shownOnce).does(
		"Let one balai ask to join; the text is shown once",
		withBody(func(c call, b inviteInBody) (membership.Invitation, error) {
			return members.Invite(c, c.by, domain.BalaiCode(b.Code), b.Hours)
		}))
	r.delete("/invitations/{code}", "withdrawInvitations", domain.ManageNode, forRoot).does(
		"Make this node refuse the unused invitations that it has made for a balai",
		noInput(func(c call) (noContent, error) { return done(members.WithdrawInvitations(c, c.by, c.code())) }))
	r.get("/members/{code}/motion", "motion", domain.ManageNode).does(
		"What an officer signs to activate, suspend or revoke a balai",
		withParams(func(c call, q motionQuery) (membership.Motion, error) {
			return members.Motion(c, c.by, membership.Matter{Act: q.Act, Code: c.code()})
		}))
	r.get("/members/{code}/estate", "estate", domain.ManageNode).does(
		"What the ledger says a balai answers for",
		noInput(func(c call) (membership.Estate, error) {
			e, err := members.Estate(c, c.by, c.code())
			e.Cases, e.Referrals = orEmpty(e.Cases), orEmpty(e.Referrals)
			return e, err
		}))
	r.get("/federation", "federation", domain.ReadStatus, folderToken).does(
		"Who decides, who votes, what is in force, and which motions wait",
		noInput(func(c call) (membership.Realm, error) {
			f, err := members.Realm(c, c.by)
			f.Officers, f.Voters, f.Open = orEmpty(f.Officers), orEmpty(f.Voters), orEmpty(f.Open)
			return f, err
		}))
	r.post("/federation/officer-names", "nameOfficers", domain.ManageNode, forRoot).does(
		"Hand in names that officers' keys have signed; they go to all members",
		withBody(func(c call, b nameOfficersInBody) (noContent, error) {
			return done(members.NameOfficers(c, c.by, b.Names))
		}))
	r.post("/motions", "prepareMotion", domain.ManageNode, forRoot, or(domain.LeaveGroup)).does(
		"What an officer signs to decide any matter, and what would follow from it; nothing is kept",
		withBody(func(c call, b membership.Matter) (membership.Motion, error) { return members.Motion(c, c.by, b) }))
	r.post("/motions/signatures", "signMotion", domain.ManageNode, forRoot, or(domain.LeaveGroup), accepted).does(
		"Hand in one officer's signature on any matter",
		withBody(func(c call, b signMotionInBody) (membership.Decision, error) {
			return members.Sign(c, c.by, b.Matter, b.Signature)
		}))
	for verb, act := range map[string]string{"approve": "activate", "suspend": "suspend", "revoke": "revoke"} {
		r.post("/members/{code}/"+verb, verb+"Member", domain.ManageNode, accepted).does(
			"Hand in one officer's signature to "+verb+" a balai",
			withBody(func(c call, b membership.Signature) (membership.Decision, error) {
				return members.Sign(c, c.by, membership.Matter{Act: act, Code: c.code()}, b)
			}))
	}

	view := func(m membership.Membership, err error) (membership.Membership, error) {
		m.Keys, m.Stays = orEmpty(m.Keys), orEmpty(m.Stays)
		return m, err
	}
	r.get("/membership", "membership", domain.ManageNode, folderToken).does(
		"This balai in the federation: address, keys, and what keeps it from leaving",
		noInput(func(c call) (membership.Membership, error) { return view(own.Membership(c, c.by)) }))
	r.put("/membership/address", "relocate", domain.ManageNode).does("Tell the federation where others dial this node",
		withBody(func(c call, b relocateInBody) (membership.Membership, error) {
			return view(own.Relocate(c, c.by, b.Address))
		}))
	r.post("/membership/keys", "rotateKey", domain.ManageNode, accepted).does("Replace a key of this node",
		withBody(func(c call, b rotateInBody) (membership.Membership, error) { return view(own.Rotate(c, c.by, b.Use)) }))
	r.post("/membership/leave", "leaveFederation", domain.LeaveGroup, accepted).does("Leave the federation for good",
		withBody(func(c call, b leaveFederationInBody) (membership.Membership, error) {
			return view(own.Leave(c, c.by, domain.BalaiCode(b.Code)))
		}))

	r = a.chapter("ledger")
	r.get("/ledger/events", "ledgerEvents", domain.ReadStatus, forRoot, header("Link", nextEventsLink)).does(
		"The history all balai share, oldest first: ids, balai and digests",
		withParams(func(c call, q eventsQuery) (events, error) {
			list, err := a.ledger.Events(c, c.by, q.From, q.Limit)
			if len(list) != q.Limit {
				return events{Items: list}, err
			}
			return events{Items: list, Next: list[len(list)-1].Index + 1}, err
		}))
	r.get("/ledger/time", "ledgerTime", domain.ManageNode).does("The ledger's time beside the clocks",
		noInput(func(c call) (membership.LedgerTime, error) { return own.LedgerTime(c, c.by) }))
	r.post("/ledger/time/confirm", "confirmTime", domain.ManageNode).does("Confirm the clock of the only voter after a leap of more than a day",
		withBody(func(c call, b confirmTimeInBody) (membership.LedgerTime, error) {
			return own.ConfirmTime(c, c.by, b.Now)
		}))
	r.get("/ledger/head", "ledgerHead", domain.ReadStatus, forRoot).does("How far this node has followed the ledger",
		noInput(func(c call) (membership.Head, error) { return a.ledger.Head(c, c.by) }))
}

func nextEventsLink(c call, e events) string {
	if e.Next == 0 {
		return ""
	}
	return nextLink(c.url, "from", strconv.FormatUint(e.Next, 10))
}

type events struct {
	Items []membership.Event `json:"items"`
	Next  uint64             `json:"next,omitempty" doc:"from of the next page, if there was a full one"`
}

type inviteInBody struct {
	Code  string `json:"code" pattern:"^[A-Z][A-Z0-9]{2,7}$" patternDescription:"the code of a balai: 3 to 8 capital letters and digits" doc:"Of the balai that may ask to join"`
	Hours int    `json:"hours,omitempty" minimum:"1" maximum:"24" default:"24"`
}

type nameOfficersInBody struct {
	Names []string `json:"names" maxItems:"32" doc:"The second line of each officer's .pub file. Those of other keys are skipped"`
}

type motionQuery struct {
	Act string `query:"act" required:"true" enum:"activate,suspend,revoke"`
}

type signMotionInBody struct {
	membership.Matter
	Signature membership.Signature `json:"signature"`
}

type relocateInBody struct {
	Address string `json:"address" maxLength:"100" doc:"host:port that other balai dial"`
}

type rotateInBody struct {
	Use string `json:"use" enum:"sign,tls,seal" doc:"Which key"`
}

type leaveFederationInBody struct {
	Code string `json:"code" maxLength:"8" doc:"Of this balai: whoever types another one is at another node"`
}

type confirmTimeInBody struct {
	Now time.Time `json:"now" doc:"The time that a person knows it to be; within 15 minutes of the node's clock"`
}

type eventsQuery struct {
	From  uint64 `query:"from" default:"1" minimum:"1" doc:"First index"`
	Limit int    `query:"limit" minimum:"1" maximum:"100" default:"50"`
}
