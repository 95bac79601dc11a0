package familytracing

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/familytracing/oprf"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/loop"
)

// Bases are the grounds for a question: the person wants to know, or cannot say who they are.
// That a spouse, a guardian or the police want to know is none.
var Bases = []domain.Basis{domain.ByConsent, domain.ByVitalInterest}

// How far a question has come with one balai. None of them depends on whether the person is known there.
const (
	Sending   = "sending"
	Asked     = "asked"
	Older     = "older"     // its program does not know such questions
	Refused   = "refused"   // by its count, this balai has used up the day's budget
	Unproven  = "unproven"  // it has not used the key that it states
	Unreached = "unreached" // it has not answered, or is no member any more
)

// An Asking is a new question. NIK and KK are always those of the case.
type Asking struct {
	Basis  domain.Basis `json:"basis" doc:"consent: the person wants to know; vital interest: they cannot say who they are"`
	Name   string       `json:"name,omitempty" doc:"In place of the name in the case"`
	Year   string       `json:"year,omitempty" doc:"In place of the year of birth in the case"`
	Mother string       `json:"mother,omitempty" doc:"In place of the mother's name in the case"`
	Phone  string       `json:"phone,omitempty" doc:"At which you can be called; without one, that of the balai"`
}

// A Question is what was asked of all other balai. Its answer is always "asked".
type Question struct {
	ID    string                      `json:"id"`
	At    time.Time                   `json:"at"`
	By    domain.UserID               `json:"by"`
	Basis domain.Basis                `json:"basis"`
	Keys  Keys                        `json:"keys"`
	Until domain.Day                  `json:"until" doc:"The last day on which a colleague can answer"`
	Ended domain.Day                  `json:"ended,omitempty"`
	Reach map[domain.BalaiCode]string `json:"reach" doc:"For each balai: sending, asked, older, refused, unproven or unreached"`
}

// Where returns the balai with which q has come so far, in order.
func (q Question) Where(reach string) (list []domain.BalaiCode) {
	for code, is := range q.Reach {
		if is == reach {
			list = append(list, code)
		}
	}
	slices.Sort(list)
	return list
}

type questionRow struct {
	Question
	Asker Colleague `json:"asker"`
	Seed  []byte    `json:"seed,omitempty"` // of the blinds; it goes when the question ends

	Ready  map[domain.BalaiCode]bool   `json:"ready,omitempty"`  // it has taken the blinded keys, and its evaluation is to be fetched
	Missed map[domain.BalaiCode]int    `json:"missed,omitempty"` // how often that did not come
	Tries  map[domain.BalaiCode]int    `json:"tries,omitempty"`  // how often it was begun again
	Failed map[domain.BalaiCode][]byte `json:"failed,omitempty"` // the stated key that an evaluation did not fit
}

var tracingQuestionsTable = stored.Table[questionRow]{Name: table.TracingQuestions}

func (q questionRow) request() oprf.Request { return oprf.NewRequest(q.Keys.inputs(q.Seed), q.Seed) }

// All that an asker sends is of one kind, so that each step replaces the one that still waits.
const (
	questionKind peerqueue.Kind = "tracing question"

	stepBlinded = "blinded"
	stepSealed  = "sealed"
	stepOver    = "over"

	maxTries = 3
)

// A questionStep has one of its three parts.
type questionStep struct {
	ID      string      `json:"id"`
	Blinded []byte      `json:"blinded,omitempty"`
	Sealed  oprf.Sealed `json:"sealed,omitempty"`
	Over    bool        `json:"over,omitempty"`
}

// Ask asks all other balai whether they know the person of a case.
//
// The error is Invalid, Conflict if nothing may leave the case or there is nobody to ask, and TooMany once
// the day's budget is used up.
func (s *Service) Ask(ctx context.Context, by domain.Actor, id domain.CaseID, a Asking) (Question, error) {
	q := questionRow{Asker: s.colleague(by, a.Phone), Seed: oprf.NewSeed()}
	err := s.cfg.WriteCase(ctx, by, Right, "ask for the person", id, func(r *domain.GuardedTx, c domain.Case) error {
		if err := refusal(obstacleToBegin(r, c)); err != nil {
			return cmp.Or(domain.JoinFieldErrors(a.check(s.cfg.Now())...), err)
		}
		p, err := domain.PersonFor(r, s.cfg.Authorizer, by, c)
		if err != nil {
			return err
		}
		m, err := s.newMatter(r, aQuestion, s.cfg.NewID(), id, QuestionDays)
		q.Question = Question{ID: m.ID, At: m.Since, By: by.User, Basis: a.Basis, Keys: a.over(keysOf(p)), Until: m.Until, Reach: map[domain.BalaiCode]string{}}
		if err := cmp.Or(err, domain.JoinFieldErrors(q.check(s.cfg.Now())...)); err != nil {
			return err
		}
		others := s.others()
		if len(others) == 0 {
			return domain.Conflict.Because("there is no other balai to ask")
		}
		if within, err := s.count(r, s.cfg.Balai); !within {
			return cmp.Or(err, domain.TooMany.Because("this balai has asked its %d questions of the day; ask again tomorrow", DailyBudget))
		}
		if err := s.sendBlinded(r, m, &q, others...); err != nil {
			return err
		}
		return m.put(r)
	})
	if err != nil {
		return Question{}, err
	}
	return q.Question, nil
}

func (s *Service) others() []domain.BalaiCode {
	return slices.DeleteFunc(slices.Clone(s.cfg.Members()), func(code domain.BalaiCode) bool { return code == s.cfg.Balai })
}

func (a Asking) over(k Keys) Keys {
	k.Name, k.Mother = cmp.Or(strings.TrimSpace(a.Name), k.Name), cmp.Or(strings.TrimSpace(a.Mother), k.Mother)
	k.Year = cmp.Or(strings.TrimSpace(a.Year), k.Year)
	return k
}

// check finds what is wrong with a whatever its case says.
func (a Asking) check(now time.Time) domain.Checker {
	f := checkTypedPhone(a.Phone)
	f.OneOf("basis", string(a.Basis), domain.StringsOf(Bases...)...)
	f.Text("name", a.Name, domain.MaxValue)
	f.Text("mother", a.Mother, domain.MaxValue)
	if year := domain.BirthYear(a.Year); a.Year != "" && (year == 0 || year > now.Year()) {
		f.Addf("year", "is not a year of birth such as 1955")
	}
	return f
}

func (q questionRow) check(now time.Time) []domain.FieldError {
	f := append(q.Asker.check(), Asking{Basis: q.Basis, Name: q.Keys.Name, Year: q.Keys.Year, Mother: q.Keys.Mother}.check(now)...)
	if len(q.Keys.Kinds()) == 0 {
		f.Addf("name", "needs a year of birth or the mother's name beside it; if neither is known, post a notice")
	}
	return f
}

// sendBlinded begins a question with some balai, and stores it.
func (s *Service) sendBlinded(tx domain.Tx, m TrackingRecord, q *questionRow, balai ...domain.BalaiCode) error {
	blinded, err := q.request().Blinded()
	if err != nil {
		return err
	}
	for _, to := range balai {
		q.Reach[to] = Sending
		delete(q.Ready, to)
		err := s.post.Send(tx, disclosure.NothingOfAPerson(), stepMessage(m, to, stepBlinded, questionStep{ID: q.ID, Blinded: blinded}))
		if errors.Is(err, domain.Invalid) || errors.Is(err, domain.TooMany) { // the others are asked all the same
			q.Reach[to] = Unreached
		} else if err != nil {
			return err
		}
	}
	return tracingQuestionsTable.Put(tx, m.Case, q.ID, *q)
}

func stepMessage(m TrackingRecord, to domain.BalaiCode, step string, body questionStep) peerqueue.Message {
	return peerqueue.Message{
		To: to, Kind: questionKind, About: m.ID, Owner: string(m.Case), Ref: m.ID + " " + step, Replaces: true, Expendable: true, Body: body,
	}
}

// openQuestion returns a question that is under way with a balai.
func openQuestion(tx domain.Tx, id string, with domain.BalaiCode) (m TrackingRecord, q questionRow, open bool, err error) {
	if m, err = trackingRecordOf(tx, id); err != nil || m.Kind != aQuestion || m.Ended {
		return m, q, false, err
	}
	_, err = tracingQuestionsTable.Get(tx, m.Case, id, &q)
	return m, q, err == nil && q.Reach[with] != "", err
}

// seal answers an evaluation. The caller stores q.
func (s *Service) seal(tx domain.Tx, m TrackingRecord, q *questionRow, from domain.BalaiCode, evaluated []byte) error {
	permit, may, err := s.mayLeave(tx, m.Case, from)
	if err != nil {
		return err
	}
	stated := s.statementOf(from).Key
	outputs, err := q.request().Finalize(stated, evaluated)
	if err != nil { // its key may have changed between the two: at first, the evaluation is taken for the older
		if q.Tries[from] == 0 {
			return s.beginAgain(tx, m, q, from)
		}
		q.Reach[from], q.Failed = Unproven, with(q.Failed, from, stated)
		return nil
	}
	if life, err := s.post.Restored(tx); err != nil {
		return err
	} else if !may || m.Recalled || !life.Equal(m.Life) {
		return s.sendDecoy(tx, m, from)
	}
	sealed, err := oprf.Seal(outputs, q.sealedText())
	if err != nil {
		return err
	}
	if !slices.Contains(m.Told, from) {
		m.Told = append(m.Told, from)
	}
	if err := s.post.Send(tx, permit, stepMessage(m, from, stepSealed, questionStep{ID: m.ID, Sealed: sealed})); err != nil {
		return err
	}
	return m.put(tx)
}

// sendDecoy lets a question end as any other does, although nothing of its person may leave.
func (s *Service) sendDecoy(tx domain.Tx, m TrackingRecord, to domain.BalaiCode) error {
	return s.post.Send(tx, disclosure.NothingOfAPerson(), stepMessage(m, to, stepSealed, questionStep{ID: m.ID, Sealed: oprf.Decoy()}))
}

func with[V any](m map[domain.BalaiCode]V, code domain.BalaiCode, v V) map[domain.BalaiCode]V {
	if m == nil {
		m = map[domain.BalaiCode]V{}
	}
	m[code] = v
	return m
}

func (s *Service) beginAgain(tx domain.Tx, m TrackingRecord, q *questionRow, to domain.BalaiCode) error {
	q.Tries = with(q.Tries, to, q.Tries[to]+1)
	return s.sendBlinded(tx, m, q, to)
}

// provable returns the balai that state another key than the one which their evaluation did not fit.
func (q questionRow) provable(stated board) []domain.BalaiCode {
	return slices.DeleteFunc(q.Where(Unproven), func(code domain.BalaiCode) bool {
		return q.Tries[code] >= maxTries || bytes.Equal(stated[code].Key, q.Failed[code])
	})
}

func (s *Service) stepDone(tx domain.Tx, sent peerqueue.Message, outcome peerqueue.Outcome) error {
	id, step, _ := strings.Cut(sent.Ref, " ")
	m, q, open, err := openQuestion(tx, id, sent.To)
	if !open || q.Reach[sent.To] != Sending {
		return err
	}
	switch outcome {
	case peerqueue.Delivered, peerqueue.Stopped: // the reason for a stop may be another's secret
		if step == stepBlinded {
			q.Ready = with(q.Ready, sent.To, true)
			tx.After(func() { loop.Wake(s.ready) })
		} else {
			q.Reach[sent.To] = Asked
		}
	case peerqueue.Refused:
		if step == stepSealed && q.Tries[sent.To] < maxTries { // it has a new key, or was restored
			return s.beginAgain(tx, m, &q, sent.To)
		}
		q.Reach[sent.To] = Refused
	case peerqueue.Unsupported:
		q.Reach[sent.To] = Older
	default:
		q.Reach[sent.To] = Unreached
	}
	return tracingQuestionsTable.Put(tx, m.Case, id, q)
}

// sealedText is all that a match opens: why somebody asks, and who.
func (q questionRow) sealedText() []byte {
	text := strings.Join([]string{string(q.Basis), q.Asker.Phone, q.Asker.Name}, "\n")
	return []byte(strings.ToValidUTF8(text[:min(len(text), oprf.MaxText)], ""))
}

func parseSealedText(text []byte) (basis domain.Basis, asker Colleague, ok bool) {
	parts := strings.Split(string(text), "\n")
	if len(parts) != 3 {
		return "", asker, false
	}
	basis, asker = domain.Basis(parts[0]), Colleague{Phone: parts[1], Name: parts[2]}
	return basis, asker, slices.Contains(Bases, basis) && len(asker.check()) == 0
}
