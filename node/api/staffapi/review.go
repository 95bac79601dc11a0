package staffapi

import (
	"context"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

func (a accountCalls) reviewRoutes() {
	r, people := a.chapter("users"), a.people
	r.get("/restore-review", "getRestoreReview", domain.ReadStatus).does(
		"Whether access is suspended after a restore, and for which time the node knows nothing", passActor(people.RestoreReview))
	r.post("/restore-review/entrances", "listEntrances", domain.Confirm, readOnly).does(
		"All that lets somebody in, for one of the two people. Admin IT needs a link. It uses nothing up",
		withBody(func(c call, b behindLinkInBody) (entrances, error) {
			list, err := people.Entrances(c, c.by, b.Code)
			return entrances{orEmpty(list)}, err
		}))
	r.post("/restore-review", "confirmReview", domain.Confirm).does(
		"End what must not come back, and confirm all else; kepala balai, DPO or admin IT with a link; with step-up",
		passBody(people.ConfirmReview))
	r.post("/restore-review/password", "recoverPassword", noRight, public).does(
		"Make the password work again that a restore or a revert has lost; with the previous one, or with a colleague",
		withBody(func(c call, b access.PasswordRecovery) (noContent, error) {
			b.Source, b.Via = c.from, "api"
			return done(people.RecoverPassword(c, b))
		}))
	r.post("/restore-review/links", "reviewLinks", noRight, created, public, shownOnce).does(
		"Two new links for the review, for whoever may read the data folder of the node. Both people begin again",
		withBody(func(c call, b reviewLinksInBody) (reviewLinks, error) {
			links, err := a.cfg.Access.ReviewLinks(c, b.Token, b.PutBack)
			return reviewLinks{links}, err
		}))
}

// Reviews gives the links of the review after a restore.
type Reviews interface {
	// ReviewLinks gives two addresses to whoever shows the token in the data folder. The error is
	// Forbidden, or Conflict if access is not suspended.
	ReviewLinks(ctx context.Context, token string, putBack bool) ([]string, error)
}

type entrances struct {
	Entrances []access.Entrance `json:"entrances"`
}

type reviewLinksInBody struct {
	Token   string `json:"token" maxLength:"100" doc:"From status.token in the data folder"`
	PutBack bool   `json:"putBack,omitempty" doc:"Suspend access first: the whole machine was put back, which the node cannot notice"`
}

type reviewLinks struct {
	Links []string `json:"links" doc:"One for each of the two people; the code stands behind the #"`
}
