package partnerapp

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
)

// LastTokens returns the programs of current partners, each with only its name and the tokens that no newer one replaces.
// It does not depend on the time: an expired token counts until Sweep has revoked it.
func LastTokens(tx domain.Tx) (apps []App, _ error) {
	beforeAnyExpiry := &Service{cfg: Config{Base: feature.Base{Clock: func() time.Time { return time.Time{} }}}}
	rows, err := allRows(tx)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		p, err := partner.Load(tx, row.Partner)
		if err != nil {
			return nil, err
		}
		if p.Ended {
			continue
		}
		tokens, err := beforeAnyExpiry.live(tx, row)
		if err != nil {
			return nil, err
		}
		app := App{Partner: p.Code, Name: p.Name}
		for i, t := range tokens {
			if !slices.ContainsFunc(tokens[i+1:], func(newer tokenRow) bool { return newer.Through == t.Through }) {
				app.Tokens = append(app.Tokens, AppToken{ID: t.id(), Through: t.Through, Made: t.Made, Expires: t.Expires})
			}
		}
		apps = append(apps, app)
	}
	return apps, nil
}
