package access

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// An Entrance is one thing that lets somebody in, as the review after a restore shows it. It names
// no person whom the balai serves.
type Entrance struct {
	ID    string        `json:"id" doc:"Its kind, a colon, and more"`
	Kind  string        `json:"kind" doc:"account, password, token, link, grant, duty, assignment, team, closed-teams, partner-account, partner-password, partner-link, app-token, reply-code or request-code"`
	Who   string        `json:"who,omitempty" doc:"Name and login of whose it is"`
	Roles []domain.Role `json:"roles,omitempty" doc:"Of that account"`
	What  string        `json:"what,omitempty" doc:"A unit or a partner, a label, a secrecy group, or a number"`
	Since time.Time     `json:"since,omitzero"`
	Own   bool          `json:"own,omitempty" doc:"Your own account or password, which only the other person can end"`

	End func(domain.Tx) error `json:"-"`
}

// EntranceKinds are the kinds of an Entrance, in the order of the list.
var EntranceKinds = func() []string {
	kinds := []string{
		"account", "password", "token", "link", "grant", "duty", "assignment", "team", "closed-teams",
		"partner-account", "partner-password", "partner-link",
	}
	for _, t := range table.All() {
		if t.Codes != "" {
			kinds = append(kinds, t.Codes)
		}
	}
	return kinds
}()

// codeEntrances lists the codes of one table that still open something. Each ends with its row.
func codeEntrances(tx domain.Tx, k feature.TableHooks) (list []Entrance, err error) {
	kind := k.Table.Table().Codes
	err = stored.As[string](k.Table).Each(tx, domain.NodeOwner, "", func(hash, id string) error {
		what, made, err := k.Opens(tx, id)
		if errors.Is(err, domain.NotFound) {
			return nil
		}
		list = append(list, Entrance{
			ID: kind + ":" + hash[:min(len(hash), 16)], Kind: kind, What: what, Since: made,
			End: func(tx domain.Tx) error { return tx.Delete(k.Table, domain.NodeOwner, hash) },
		})
		return err
	})
	return list, err
}

// entranceList gathers the entrances of one set of accounts: the staff's, or the partners'.
type entranceList struct {
	facts    *feature.Facts
	by       domain.Actor
	now      time.Time
	prefix   string                    // of the kinds
	within   func(domain.Tx) domain.Tx // reaches the tables of these accounts
	accounts map[domain.UserID]account // that are in use
	list     []Entrance
}

// add lists what an account has, unless that account is closed. key sets it apart within its kind.
func (l *entranceList) add(kind string, of domain.UserID, key, what string, since time.Time, end func(domain.Tx) error) {
	row, open := l.accounts[of]
	if !open {
		return
	}
	l.list = append(l.list, Entrance{
		ID: l.prefix + kind + ":" + key, Kind: l.prefix + kind, Who: row.Name + " (" + row.Login + ")", Roles: row.Roles,
		What: what, Since: since, Own: of == l.by.User && (kind == "account" || kind == "password"),
		End: func(tx domain.Tx) error { return end(l.within(tx)) },
	})
}

func (a *Accounts) entrances(tx domain.Tx, by domain.Actor, s suspension) ([]Entrance, error) {
	now, tx := a.clock().UTC(), domain.UnguardedTx(tx)
	staff := entranceList{facts: a.facts, by: by, now: now, within: func(tx domain.Tx) domain.Tx { return tx }}
	partners := entranceList{facts: a.facts, now: now, prefix: "partner-", within: func(tx domain.Tx) domain.Tx { return partnerTx{tx} }}
	if err := staff.addAccounts(tx); err != nil {
		return nil, err
	}
	if err := staff.addTokens(tx, s); err != nil {
		return nil, err
	}
	if err := staff.addGrants(tx); err != nil {
		return nil, err
	}
	if err := staff.addDuty(tx); err != nil {
		return nil, err
	}
	if err := staff.addAssignments(tx); err != nil {
		return nil, err
	}
	if err := staff.addTeams(tx); err != nil {
		return nil, err
	}
	if err := partners.addAccounts(partnerTx{tx}); err != nil {
		return nil, err
	}
	list := slices.Concat(staff.list, partners.list)
	for _, k := range a.tableHooks() {
		if k.Opens != nil {
			codes, err := codeEntrances(tx, k)
			if err != nil {
				return nil, err
			}
			list = append(list, codes...)
		}
	}
	slices.SortStableFunc(list, func(x, y Entrance) int {
		return cmp.Or(slices.Index(EntranceKinds, x.Kind)-slices.Index(EntranceKinds, y.Kind), cmp.Compare(x.Who, y.Who), y.Since.Compare(x.Since))
	})
	return list, nil
}

// addAccounts lists accounts, their passwords and their links.
func (l *entranceList) addAccounts(tx domain.Tx) error {
	l.accounts = map[domain.UserID]account{}
	err := eachAccount(tx, func(row account) bool {
		if row.Disabled {
			return true
		}
		l.accounts[row.ID] = row
		l.add("account", row.ID, row.Login, row.Unit, row.Created, l.shutOut(row.ID, func(row *account) {
			row.Disabled, row.Left = true, l.now
		}))
		if row.Password != "" {
			l.add("password", row.ID, row.Login, "", time.Time{}, l.shutOut(row.ID, func(row *account) {
				row.Password, row.Replacement, row.Unclaimed, row.HadPassword = "", nil, true, true
			}))
		}
		return true
	})
	links, failed := readLinks(tx, l.now)
	for _, one := range links {
		if row := l.accounts[one.User]; row.Era == one.Era {
			l.add("link", one.User, row.Login, "", one.Until.Add(-userLinkFor), func(tx domain.Tx) error { return dropLink(tx, l.now, one) })
		}
	}
	return errors.Join(err, failed)
}

// shutOut changes an account, and ends its sessions, its tokens and its link.
func (l *entranceList) shutOut(id domain.UserID, change func(*account)) func(domain.Tx) error {
	return func(tx domain.Tx) error {
		row, err := getAccount(tx, id)
		if err != nil {
			return err
		}
		change(&row)
		row.Era, row.Version = row.Era+1, row.Version+1
		if _, ofPartner := tx.(partnerTx); ofPartner { // they have no tokens
			return saveAccount(l.facts, tx, row)
		}
		if err := saveAccount(l.facts, tx, row); err != nil {
			return err
		}
		return revokeAll(tx, id)
	}
}

func (l *entranceList) addTokens(tx domain.Tx, s suspension) error {
	return eachRow(tx, TokensTable, "", func(hash string, t Token) {
		if t.Revoked || !l.now.Before(t.Expires) || slices.Contains(s.Tokens, t.ID) {
			return
		}
		t.Revoked = true
		l.add("token", t.User, t.ID, t.Label, t.Created, func(tx domain.Tx) error { return TokensTable.Put(tx, domain.NodeOwner, hash, t) })
	})
}

func (l *entranceList) addGrants(tx domain.Tx) error {
	return eachRow(tx, GrantsTable, "", func(id string, g Grant) {
		if !g.Ended.IsZero() || !l.now.Before(g.Until) {
			return
		}
		g.Ended, g.EndedBy = l.now, l.by.User
		l.add("grant", g.User, g.ID, string(g.Group), g.From, func(tx domain.Tx) error { return GrantsTable.Put(tx, domain.NodeOwner, id, g) })
	})
}

func (l *entranceList) addDuty(tx domain.Tx) error {
	duty, err := DutyOf(tx)
	for _, id := range duty.Users {
		l.add("duty", id, l.accounts[id].Login, "", time.Time{}, func(tx domain.Tx) error {
			duty.Users = slices.DeleteFunc(duty.Users, func(one domain.UserID) bool { return one == id })
			return duty.Put(tx)
		})
	}
	return err
}

// addTeams lists each place in a team that is at work. Those in cases that have ended grow with the
// years, so each account has one line for all of them. An admin IT gets no number of a case.
func (l *entranceList) addTeams(tx domain.Tx) error {
	ended := map[domain.UserID][]domain.CaseID{}
	leave := func(user domain.UserID, ids ...domain.CaseID) func(domain.Tx) error {
		return func(domain.Tx) (err error) { // not as whoever reviews: they may read none of these cases
			for _, id := range ids {
				if err := leaveTeam(tx, user, id, l.now); err != nil {
					return err
				}
			}
			return nil
		}
	}
	err := TeamsTable.ScanAll(tx, func(owner, _ string, decode func(*TeamMember) error) (bool, error) {
		var m TeamMember
		c, err := domain.CaseOf(tx, domain.CaseID(owner))
		switch err = cmp.Or(err, decode(&m)); {
		case err != nil:
			return false, err
		case !m.Until.IsZero() && !l.now.Before(m.Until):
		case !teamIsAtWork(c):
			ended[m.User] = append(ended[m.User], c.ID)
		default:
			if slices.Contains(l.by.Roles, domain.AdminIT) {
				c.Number = ""
			}
			l.add("team", m.User, hashOf(owner + string(m.User))[:16], c.Number, m.Since, leave(m.User, c.ID))
		}
		return true, nil
	})
	for user, ids := range ended {
		l.add("closed-teams", user, l.accounts[user].Login, "", time.Time{}, leave(user, ids...))
	}
	return err
}
