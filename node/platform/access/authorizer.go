package access

import (
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
)

// Authorizer decides by the permission table. The zero Authorizer is ready; it keeps
// nothing, so it may be copied and used by many at once.
type Authorizer struct {
	Clock func() time.Time // for what holds for a time; nil: time.Now
}

// Check returns nil if by may do act to c. A nil c means that no case of this
// balai is concerned: a search, a new case, an offer just come in.
//
// The decision joins the roles of by, how by stands to c as c is stored now, the
// secrecy groups of c, and the scopes of the token if one was used (read in tx,
// so that a token revoked a moment ago decides nothing any more).
//
// The error is Unknown if nobody is asking, else Forbidden with words for the person. NeedsStepUp
// tells the refusals that a fresh sign-in would lift. A domain.Guard records a refusal.
func (a Authorizer) Check(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	c, err := asJudged(domain.UnguardedTx(tx), by, act, c)
	if err != nil {
		return err
	}
	if err := a.judge(domain.UnguardedTx(tx), by, act, c); err != nil {
		return hide(err, by, act, c)
	}
	if by.Replaced && endsWithReplacement[act] {
		return ErrReplaced
	}
	return checkScope(tx, by, act)
}

// CheckRead is Check for a use case that only reads what act is about, such as the list of the
// workshop: a token needs the scope "read" for it, and nobody needs a fresh proof.
func (a Authorizer) CheckRead(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	by.StepUp = true
	c, err := asJudged(domain.UnguardedTx(tx), by, act, c)
	if err != nil {
		return err
	}
	if err := a.judge(domain.UnguardedTx(tx), by, act, c); err != nil {
		return hide(err, by, act, c)
	}
	return checkScope(tx, by, domain.ReadCase)
}

// hide marks a refusal about a case that is secret to by, whatever else would have refused them.
func hide(refused error, by domain.Actor, act domain.Action, c *domain.Case) error {
	if secret := confidentiality(by, act, c); secret != nil && errors.Is(refused, domain.Forbidden) {
		return hiddenError{refused}
	}
	return refused
}

// hiddenError is answered as NotFound by domain.GuardedTx, which asks for its method with errors.As.
type hiddenError struct{ error }

func (e hiddenError) Unwrap() error { return e.error }
func (hiddenError) Hidden()         {}

// MayName reports whether by may see the name of the person of c on a list.
func (a Authorizer) MayName(tx domain.Tx, by domain.Actor, c *domain.Case) bool {
	return a.Check(tx, by, domain.ReadCase, c) == nil ||
		c.State != domain.Closed && a.CheckRead(tx, by, Assist, c) == nil
}

// judge is Check without the token. What a case alone does not tell is read only
// if it matters: who helps with it, and who opened it in an emergency.
func (a Authorizer) judge(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	replacesFile, err := a.replacesClosedFile(tx, by, act, c)
	if err != nil {
		return err
	}
	if replacesFile {
		return nil
	}
	rel, err := relation(tx, by, c)
	if err != nil {
		return err
	}
	refused := a.Rule(by, act, rel)
	if refused == nil {
		refused = checkHandedOver(act, c)
	}
	byException := refused != nil
	if byException && tx != nil && c != nil {
		yet, err := a.allowedByException(tx, by, act, c)
		if err != nil {
			return err
		}
		if yet {
			refused = nil
		}
	}
	if refused != nil {
		return refused
	}
	keepsCare, err := a.keepsCare(tx, by, act, c)
	if err != nil {
		return err
	}
	if keepsCare {
		return nil
	}
	if err := checkSuspension(tx, by, act, c, byException); err != nil {
		return err
	}
	by, err = a.withSuspendedGrants(tx, by)
	if err != nil {
		return err
	}
	return confidentiality(by, act, c)
}

// checkHandedOver refuses what ended here when c was handed over.
func checkHandedOver(act domain.Action, c *domain.Case) error {
	if c == nil || c.State != domain.HandedOver || !endsWithHandover[act] {
		return nil
	}
	return domain.Forbidden.Because("this case was handed over to another balai")
}

// allowedByException looks again at what was refused: whoever is in the team of the case, is on duty, or opened it
// in an emergency, may do it all the same. The rights of a team end when the case is handed over.
func (a Authorizer) allowedByException(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) (bool, error) {
	if checkHandedOver(act, c) == nil && a.Rule(by, act, OnDuty) == nil {
		onDuty, err := isOnDuty(tx, by.User)
		if err != nil {
			return false, err
		}
		if onDuty {
			return true, nil
		}
	}
	if checkHandedOver(act, c) == nil && a.Rule(by, act, InTeam) == nil {
		m, found, err := a.MemberOf(tx, by, c.ID)
		if in := found && (!m.Narrow || act == Assist); in || err != nil {
			return in, err
		}
	}
	if act == domain.ReadCase && a.Rule(by, domain.ReadCase, Assigned) == nil {
		return glassOpen(tx, by.User, c.ID, a.now())
	}
	return false, nil
}

func (a Authorizer) now() time.Time {
	if a.Clock == nil {
		return time.Now()
	}
	return a.Clock()
}

// Rule is the permission table alone: whether by may do act, standing to the
// case as rel says. It is for callers who know the relation from elsewhere, such
// as the author of a line, and for showing what somebody could do. It looks
// neither at secrecy groups nor at scopes, so it is no substitute for Check.
func (Authorizer) Rule(by domain.Actor, act domain.Action, rel Relation) error {
	if by.User == "" {
		return domain.Unknown.Because("sign in first")
	}
	may, confirm, words := false, false, "your role may not do this"
	for _, role := range by.Roles {
		g := allow(role, act)
		near := slices.Contains(suffices[g.near], rel)
		switch {
		case g.never:
			return domain.Forbidden.Because("%s", g.words)
		case g.may && near && (by.StepUp || !g.stepUp):
			may = true
		case g.may && near:
			confirm = true
		case g.words != "":
			words = g.words
		}
	}
	switch {
	case may:
		return nil
	case confirm:
		return errStepUp
	}
	return domain.Forbidden.Because("%s", words)
}

// Ever reports whether by could do act to some case or other, after one more proof of identity.
// Pages use it to hide what by can never do. It is no permission.
func (a Authorizer) Ever(by domain.Actor, act domain.Action) bool {
	by.StepUp = true
	for _, rel := range []Relation{NoRelation, SameBalai, OnDuty, Assigned, Own} {
		if a.Rule(by, act, rel) == nil {
			return (!by.Suspended || goesOnDuringSuspension(act, by.PeerAnswered)) && !(by.Replaced && endsWithReplacement[act])
		}
	}
	return false
}

// relation is how by stands to c, the nearest that holds.
func relation(tx domain.Tx, by domain.Actor, c *domain.Case) (Relation, error) {
	if c == nil {
		return NoRelation, nil
	}
	if c.Lead != "" && c.Lead == by.User {
		return Assigned, nil
	}
	ofUnit, err := supervises(tx, by, c)
	if err != nil || !ofUnit {
		return SameBalai, err // every account of a node is of its balai
	}
	return SameUnit, nil
}

// ErrNeedsGrant is the refusal of a confidential case to somebody who may know that it exists.
var ErrNeedsGrant = domain.Forbidden.Because("this case needs a grant that you do not have")

// confidentiality narrows every cell: whoever lacks a group of the case is refused, whatever the role. The
// lead works with the case and needs no further grant; nor does whoever opened it, as long as it
// has no lead. The words do not name the group.
func confidentiality(by domain.Actor, act domain.Action, c *domain.Case) error {
	if c == nil || c.Lead != "" && c.Lead == by.User || c.Lead == "" && openedBy(by, c) || ignoresConfidentiality(by, act) {
		return nil
	}
	if !c.OpensTo(by.Grants) {
		return ErrNeedsGrant
	}
	return nil
}

// openedBy reports whether by opened c, and does not work only at the front desk, where others look at
// the same screen.
func openedBy(by domain.Actor, c *domain.Case) bool {
	return c.By != "" && c.By == by.User && slices.ContainsFunc(by.Roles, readsCases)
}

// ignoresConfidentiality reports whether a role of by may do act without seeing a case.
func ignoresConfidentiality(by domain.Actor, act domain.Action) bool {
	return slices.ContainsFunc(by.Roles, func(r domain.Role) bool {
		g := allow(r, act)
		return g.may && g.blind
	})
}

// checkScope refuses what the token of by was not made for.
func checkScope(tx domain.Tx, by domain.Actor, act domain.Action) error {
	if by.Token == "" {
		return nil
	}
	t, _, err := tokenByID(tx, by.Token)
	if err != nil {
		return err
	}
	if t.Revoked || t.User != by.User {
		return domain.Unknown.Because("%s", badToken)
	}
	scope, ok := scopeFor[act]
	if !ok || !slices.Contains(t.Scopes, scope) {
		return domain.Forbidden.Because("this token lacks the scope %q", scope)
	}
	return nil
}

// stepUpError is a refusal that a fresh sign-in would lift. Features that may not
// import this one ask for its method with errors.As.
type stepUpError struct{ error }

func (e stepUpError) Unwrap() error { return e.error }
func (e stepUpError) StepUp() bool  { return true }

// NeedsStepUp reports whether err would be lifted by signing in again.
func NeedsStepUp(err error) bool {
	var s interface{ StepUp() bool }
	return errors.As(err, &s) && s.StepUp()
}

// MaySee returns nil if by may see a part of c that is of a class, and for the
// class Secret of a secrecy group. It comes after Check for
// domain.ReadCase and asks nothing of that again.
//
// Common parts are for all who may read the case. Specific ones are not for
// members of the team who do not work with them. Secret ones are for the
// lead, and for those who hold a grant for the group; without a group they are
// as Specific.
func (a Authorizer) MaySee(tx domain.Tx, by domain.Actor, c domain.Case, class domain.Class, group domain.ConfidentialityGroup) error {
	tx = domain.UnguardedTx(tx)
	needsGrant := class == domain.Secret && group != ""
	if needsGrant && tx != nil {
		var err error
		if by.ForCare {
			by, err = a.withSuspendedGrants(tx, by)
		} else {
			err = checkSuspendedSecret(tx, c)
		}
		if err != nil {
			return err
		}
	}
	lead := c.Lead != "" && c.Lead == by.User
	if class == "" || class == domain.Common || lead {
		return nil
	}
	if needsGrant && !slices.Contains(by.Grants, group) {
		return domain.Forbidden.Because("this part of the case needs a grant that you do not have")
	}
	rel, err := relation(tx, by, &c)
	if err != nil {
		return err
	}
	if a.Rule(by, domain.ReadCase, rel) == nil || tx == nil {
		return nil
	}
	m, found, err := a.MemberOf(tx, by, c.ID)
	if err != nil {
		return err
	}
	if found && !m.SeesSpecific() {
		return domain.Forbidden.Because("this part of the case is for those who work with it")
	}
	return nil
}
