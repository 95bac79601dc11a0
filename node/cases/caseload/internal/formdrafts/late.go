package formdrafts

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"

	"serasi/node/domain"
)

// PlaceOfLate returns the form name and the case under which to save a draft that a browser has kept during an outage.
// late.At is when it was typed. It takes the place of its form's draft, unless by has typed something else there
// since, or may no longer begin a draft about the case. It then gets a name of its own, so that neither text is lost.
//
// The error is Invalid, or NotFound if the case was erased or is now hidden from by, who must not learn which.
func (s Service) PlaceOfLate(ctx context.Context, by domain.Actor, late Draft) (form string, id domain.CaseID, err error) {
	late.By = by.User
	if err := late.check(); err != nil {
		return "", "", err
	}
	// The name depends on the text alone, so a browser that sends it twice makes one draft.
	ownName := fmt.Sprintf("terlambat %.16x", sha256.Sum256([]byte(url.Values(late.Fields).Encode())))
	kept, err := s.Get(ctx, by, late.Form, late.Case)
	if errors.Is(err, domain.Forbidden) {
		return ownName, "", nil
	}
	if err != nil {
		return "", "", err
	}
	wasTypedOver := kept.At.After(late.At) && !maps.EqualFunc(kept.Fields, late.Fields, slices.Equal)
	if !wasTypedOver {
		return late.Form, late.Case, nil
	}
	// Save recognises the answers of an assessment by the form name, so it would miss a danger under the new one.
	return ownName, late.Case, s.MarkDanger(ctx, by, late)
}
