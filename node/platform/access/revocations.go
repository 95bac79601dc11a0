package access

import (
	"context"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// RevocationRules returns the rules for consents, secrecy and access.
// In a node, apply leads to Accounts.RepeatRevocation. Accounts.PasswordRules has those for passwords.
func RevocationRules(apply func(context.Context, revocation.Effect) error) revocation.Rules {
	return revocation.Rules{
		{Table: table.Consents, Apply: apply, Read: readWithdrawal},
		{Table: table.Tokens, Apply: apply, Read: endedIf(TokensTable, func(t Token) bool { return t.Revoked })},
		{Table: table.Grants, Apply: apply, Read: endedIf(GrantsTable, func(g Grant) bool { return !g.Ended.IsZero() })},
		{Table: table.AppTokens, Apply: apply, Read: readAppToken},
		{Table: table.Users, Apply: apply, Read: readAccountEnd},
		{Table: table.PartnerUsers, Apply: apply, Read: readAccountEnd},
		{Table: table.Cases, Apply: apply, Read: readConfidentiality},
		{Table: table.Teams, Apply: apply, Read: readTeamEnd},
		{Table: table.Assignments, Apply: apply, Read: readAssignmentEnd},
	}
}

// endedIf reads rows whose end is final.
func endedIf[T any](t stored.Table[T], hasEnded func(T) bool) func(domain.Tx, revocation.Effect) (string, bool, error) {
	return func(tx domain.Tx, e revocation.Effect) (string, bool, error) {
		row, err := t.Row(tx, e.Owner, e.ID)
		if err != nil || !hasEnded(row) {
			return "", false, err
		}
		return revocation.Ended, true, nil
	}
}

// readWithdrawal says nothing of a consent in error, which its retraction ends again. Release 0.7 listed it as withdrawn.
func readWithdrawal(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	c, err := domain.ConsentsTable.Row(tx, e.Owner, e.ID)
	if err != nil || c.Withdrawn.IsZero() {
		return "", false, err
	}
	if c.InError {
		return "", true, nil
	}
	return revocation.Ended, true, nil
}

// AppTokensTable gives the program of a partner by the hash of its token. The row is empty once the token is revoked.
var AppTokensTable = stored.Table[string]{Name: table.AppTokens}

// readAppToken counts a missing row as ended too, because the review after a restore deletes it.
func readAppToken(tx domain.Tx, e revocation.Effect) (string, bool, error) {
	opens, err := AppTokensTable.Row(tx, e.Owner, e.ID)
	if opens != "" {
		return "", true, err
	}
	return revocation.Ended, true, err
}

// readAccountEnd gives the era of an open account, since a new era ends its sessions.
func readAccountEnd(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	var row account
	known, err = stored.As[account](e.Table).Get(tx, e.Owner, e.ID, &row)
	switch {
	case row.Disabled:
		says = revocation.Ended
	case row.Era > 0:
		says = strconv.FormatUint(row.Era, 10)
	}
	return says, known, err
}

// readConfidentiality gives the number of the case's groups, and never their names.
func readConfidentiality(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	var c domain.Case
	known, err = domain.CasesTable.Get(tx, e.Owner, e.Owner, &c)
	if c.NeedsGrant() {
		says = strconv.Itoa(len(c.Groups()))
	}
	return says, known, err
}

func readTeamEnd(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	if known, err := stored.Has(tx, table.Cases, e.Owner, e.Owner); !known || err != nil {
		return "", false, err
	}
	isMember, err := stored.Has(tx, table.Teams, e.Owner, e.ID)
	if !isMember {
		says = revocation.Ended
	}
	return says, true, err
}
