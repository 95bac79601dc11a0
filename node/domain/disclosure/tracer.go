package disclosure

import "serasi/node/domain"

// Tracer is another balai that could learn from a question or a notice that the person is here. As an Outsider,
// it gets nothing while any case of the person, or of these likely doubles, is secret or restricted.
func Tracer(code domain.BalaiCode, doubles []domain.CaseID) Recipient {
	return Recipient{kind: toOutsider, code: code, doubles: doubles}
}

func (to Recipient) isTracer() bool { return to.kind == toOutsider && to.code != "" }

// Of is the recipient for whom q is asked again.
func (q Question) Of(code domain.BalaiCode) Recipient {
	if q.Tracing {
		return Tracer(code, nil)
	}
	return Balai(code, q.Basis)
}
