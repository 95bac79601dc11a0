package fhir

import (
	"cmp"
	"net/http"
	"strings"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
)

// at adds to an error the FHIRPath of what it is about.
func at(path string, err error) error {
	kind, words := domain.Explain(err)
	return kind.Detailed(words, []domain.FieldError{{Field: path}}, nil)
}

func badRequest(err error) error { return apigateway.WithStatus(http.StatusBadRequest, err) }

var issueCodes = map[int]string{
	http.StatusBadRequest:            "invalid",
	http.StatusUnauthorized:          "login",
	http.StatusForbidden:             "forbidden",
	http.StatusNotFound:              "not-found",
	http.StatusMethodNotAllowed:      "not-supported",
	http.StatusNotAcceptable:         "not-supported",
	http.StatusConflict:              "conflict",
	http.StatusPreconditionFailed:    "conflict",
	http.StatusRequestEntityTooLarge: "too-long",
	http.StatusUnsupportedMediaType:  "not-supported",
	http.StatusUnprocessableEntity:   "business-rule",
	http.StatusTooManyRequests:       "throttled",
	http.StatusInternalServerError:   "exception",
	http.StatusServiceUnavailable:    "transient",
}

// outcomeOf writes a refusal, be it of this API, of the gateway or of the register.
func outcomeOf(r apigateway.Refusal) any {
	whole := issue{Severity: "error", Code: cmp.Or(issueCodes[r.Status], "processing"), Details: concept{Text: r.Words}}
	var parts []issue
	for _, f := range r.FieldErrors {
		if f.Field == apigateway.QueryField { // programs show only the first issue
			whole.Code, whole.Details.Text = "not-supported", whole.Details.Text+". It "+f.Words
			continue
		}
		if f.Words != "" { // the register's, in its own names
			parts = append(parts, issue{Severity: "error", Code: "value", Details: concept{Text: f.Field + " " + f.Words}})
			continue
		}
		if whole.Expression = append(whole.Expression, f.Field); strings.HasSuffix(f.Field, ".modifierExtension") {
			whole.Code = "extension"
		}
	}
	return newOutcome(append([]issue{whole}, parts...)...)
}

func newOutcome(issues ...issue) *outcome {
	return &outcome{head{ResourceType: "OperationOutcome"}, issues}
}

func warning(err error) *outcome {
	_, words := domain.Explain(err)
	return newOutcome(issue{Severity: "warning", Code: "not-supported", Details: concept{Text: words}})
}

// fateTexts tell a sender what became of an entry that cannot be read here.
var fateTexts = map[fate]string{
	passedOver: "passed over: a referral has no use for it",
	noted:      "kept as a note of the referral",
	reported:   "kept as an allergy, a medicine or a warning of the referral",
	attached:   "kept as a document of the referral",
	foreign:    "passed over: it belongs to another organisation or person",
}

// outcomeOf says what became of an entry, or returns nil if there is nothing to say.
func (a *arrival) outcomeOf(e *entry) *outcome {
	if err := a.warnings[e]; err != nil {
		return warning(err)
	}
	if e.fate == served {
		return nil
	}
	return newOutcome(issue{Severity: "information", Code: "informational", Details: concept{Text: a.fateText(e)}})
}

// fateText says "kept" only of what staff can read in full.
func (a *arrival) fateText(e *entry) string {
	if e.fate == passedOver || e.fate == foreign {
		return fateTexts[e.fate]
	}
	if a.unfiled {
		return "passed over: a cancellation, or a conditional create of a referral that is there, need not reach staff in full"
	}
	if a.shortened && e.fate != attached {
		return "perhaps cut: the notes were too long or too deep"
	}
	if unread := a.unreadFields(e); len(unread) > 0 && e.fate != attached {
		return "only a part is in the referral; staff cannot read all of: " + strings.Join(unread, ", ")
	}
	return fateTexts[e.fate]
}
