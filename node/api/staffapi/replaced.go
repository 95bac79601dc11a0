package staffapi

import (
	"context"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Replaced lists what was written on a machine that was replaced. It asks for permission itself.
type Replaced interface {
	LeftBehind(ctx context.Context, by domain.Actor, since domain.Day) (access.LeftBehind, error)
}

type leftBehindQuery struct {
	Since string `query:"since" maxLength:"10" doc:"Day of the restored backup; left out: of the last one made here"`
}

// ReplacedCalls returns the call of a machine whose balai was restored elsewhere.
func ReplacedCalls(replaced Replaced) Calls {
	return func(a *API) {
		a.chapter("node").get("/node/replaced", "getLeftBehind", domain.Oversee).does(
			"Whether this machine was replaced, and what was written on it since the backup",
			withParams(func(c call, q leftBehindQuery) (access.LeftBehind, error) {
				return replaced.LeftBehind(c, c.by, domain.Day(q.Since))
			}))
	}
}
