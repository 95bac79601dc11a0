package web

import (
	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/request"
)

// requestNumbers has the number that the family reads out too, if another balai gave it.
func (v *visit) requestNumbers(here, askers string) string {
	if askers == "" || askers == here {
		return here
	}
	return v.t("requests.numbers", "here", here, "theirs", askers)
}

// casesWithRequestNumber finds the case that a request has become, also after the request was deleted.
func (v *visit) casesWithRequestNumber(text string) ([]casework.Card, error) {
	number, whole := request.WholeNumber(text)
	if !whole || !v.may(casework.Find) {
		return nil, nil
	}
	page, err := v.cfg.Cases.List(v.ctx, v.by, casework.Query{Text: number})
	return page.Items, err
}

// requestsWithNumber lets the search for cases find a request that is none yet.
func (v *visit) requestsWithNumber(text string) (request.PublicRequests, error) {
	number, whole := request.WholeNumber(text)
	if !whole || v.cfg.Requests == nil || !v.may(access.AnswerRequests) {
		return request.PublicRequests{}, nil
	}
	return v.cfg.Requests.List(v.ctx, v.by, request.Query{Number: number})
}
