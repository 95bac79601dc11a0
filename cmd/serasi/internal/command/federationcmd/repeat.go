package federationcmd

import (
	"context"
	"slices"

	"serasi/cmd/internal/officercmd"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/server/member"
)

// isInForce reports whether the federation already is as a decision would make it. A command that repeats that decision
// then succeeds. fingerprint is that of the server to admit, and may be empty. In doubt the answer is no.
func isInForce(ctx context.Context, c *client.Client, m client.Matter, fingerprint string) bool {
	if m.Terms != nil && slices.Contains([]string{"council", "seat", "switch"}, m.Act) {
		realm, err := c.Federation(ctx)
		return err == nil && hasTerms(realm, m.Act, *m.Terms)
	}
	member, err := findMember(ctx, c, m.Code)
	if err != nil {
		return false
	}
	switch m.Act {
	case "activate":
		return member.Standing == "active" && !asksToJoin(member) && wasAdmitted(ctx, c, m.Code, fingerprint)
	case "revoke":
		return member.Standing == "revoked"
	}
	return false
}

func hasTerms(realm client.Realm, act string, terms client.MotionTerms) bool {
	same := func(a, b []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
	}
	switch act {
	case "seat":
		return same(realm.Voters, terms.Voters)
	case "switch":
		return realm.Version == terms.Version
	}
	var officers []string
	for _, o := range realm.Officers {
		officers = append(officers, o.Public)
	}
	return same(officers, terms.Officers) && realm.K == terms.K && realm.Seats == terms.Seats
}

// wasAdmitted looks for the last admission of a balai, from the end of the ledger. Without a fingerprint, a later
// invitation means no: the approval is then meant for a new server that has not asked yet.
func wasAdmitted(ctx context.Context, c *client.Client, code, fingerprint string) bool {
	const pageSize = 100
	head, err := c.LedgerHead(ctx)
	if err != nil {
		return false
	}
	for last := head.Index; last > 0; {
		count := min(last, pageSize)
		last -= count
		page, err := c.LedgerEvents(ctx, client.LedgerEventsQuery{From: new(last + 1), Limit: new(int(count))})
		if err != nil {
			return false
		}
		for _, event := range slices.Backward(page.Items) {
			switch {
			case event.Subject != code:
			case event.Act == "invite" && fingerprint == "":
				return false
			case event.Act == "activate":
				return fingerprint == "" || officercmd.PlainHex(fingerprint) == officercmd.PlainHex(event.Fingerprint)
			}
		}
	}
	return false
}

// ReadInvitation returns the balai and the federation that an invitation is for. arg is its text, or @FILE.
func (a Commands) ReadInvitation(arg string) (membership.Invitation, error) {
	text, err := a.Invitation([]string{arg})
	if err != nil {
		return membership.Invitation{}, err
	}
	return member.ReadInvitation(text)
}
