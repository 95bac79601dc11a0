package caselist

import (
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/report"
)

// A summary is what the index takes from one case. The checkpoint of package memindex stores it.
type summary struct {
	id              caseKey
	access          accessKey
	dates           dates
	person          domain.PersonID // only if isLinked
	isLinked        bool            // the person has other cases
	entries         []entry
	stays, services []eventSummary
	deliveries      []eventSummary
}

// An entry is one value of an indexed attribute.
type entry struct {
	attribute string
	level     level
	value     value
}

type eventSummary struct {
	first, last day
	rupiah      int64
	details     eventDetails
}

func appendEntries(entries []entry, attribute string, l level, values []value) []entry {
	for _, v := range values {
		if v != unknown {
			entries = append(entries, entry{attribute, l, v})
		}
	}
	return entries
}

func (s *Service) summarize(tx domain.Tx, c domain.Case) (*summary, error) {
	zone := s.cfg.Zone
	facts, err := report.FactsOf(tx, c, s.cfg.Balai, zone)
	if err != nil {
		return nil, err
	}
	sections, err := readAnswers(tx, c.ID)
	if err != nil {
		return nil, err
	}
	sum := &summary{id: keyOf(c.ID), access: accessKeyOf(c), entries: answerEntries(facts, sections)}
	if len(facts.Related) > 0 {
		sum.person, sum.isLinked = facts.CountsAs, true
	}
	born, _ := facts.Person.Born()
	died := dayOf(c.Died.In(time.UTC)).date()
	sum.dates = dates{dayOf(born.First).date(), dayOf(born.Last).date(), died, dayOf(c.Opened.In(zone)), uint32(c.Changed.Unix())}
	for _, a := range attributes {
		if a.indexed != nil {
			sum.entries = appendEntries(sum.entries, a.name, a.level, a.indexed(facts))
		}
	}
	for _, stay := range facts.Stays {
		reason := eventDetails{code: strings.TrimPrefix(stay.Reason, "out."), wasHandedOver: stay.WasHandedOver}
		sum.stays = append(sum.stays, eventSummary{first: dayOf(stay.In.In(zone)), last: dayOf(stay.Out.In(zone)), details: reason})
	}
	for _, service := range facts.Services {
		sum.services = append(sum.services, summarizeService(service.Data))
	}
	for _, d := range facts.Devices {
		sum.deliveries = append(sum.deliveries, eventSummary{first: dayOf(d.Day.In(time.UTC)), details: eventDetails{item: textValue(d.Name)}})
	}
	return sum, nil
}

func summarizeService(s care.Service) eventSummary {
	details := eventDetails{code: s.Component, activity: textValue(s.Activity), item: textValue(s.Item)}
	return eventSummary{first: dayOf(s.Day.In(time.UTC)), rupiah: s.Value, details: details}
}
