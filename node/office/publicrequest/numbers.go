package publicrequest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

var typedNumber = regexp.MustCompile(`^(?:P-?)?([0-9A-F]{6})$`)

// WholeNumber returns the number of a request as it is written, if text is one as people type it.
func WholeNumber(text string) (number string, ok bool) {
	if found := typedNumber.FindStringSubmatch(strings.ToUpper(strings.Join(strings.Fields(text), ""))); found != nil {
		return "P-" + found[1], true
	}
	return "", false
}

// passedID is the id that a request gets at the balai to which from passes it. No balai can name the request of another.
func passedID(from domain.BalaiCode, ref ID) ID { return ID(hexDigest(string(from), string(ref))) }

// askersNumber is the number on the asker's slip, which the first balai gave.
func (c storedCard) askersNumber() string { return cmp.Or(c.First, c.Ref, c.ID).Number() }

// numbers are all that the request has had up to here, the asker's first.
func (c storedCard) numbers() []string {
	return slices.Compact([]string{c.askersNumber(), cmp.Or(c.Ref, c.ID).Number(), c.ID.Number()})
}

// hasNumber also knows the number at the next balai, whose staff may have read that one out.
func (s *Service) hasNumber(c storedCard, part string) bool {
	numbers := c.numbers()
	if cmp.Or(c.To, c.TakenFrom) != "" {
		numbers = append(numbers, passedID(s.cfg.Balai, c.ID).Number())
	}
	if whole, ok := WholeNumber(part); ok {
		part = whole
	}
	return slices.ContainsFunc(numbers, func(n string) bool { return strings.Contains(n, strings.ToUpper(part)) })
}

// wentTo returns the balai to which the request with a whole number was passed. It says no more than
// the asker's own code does, so it needs no right to read the request.
func (s *Service) wentTo(cards []storedCard, number string) domain.BalaiCode {
	if _, whole := WholeNumber(number); !whole {
		return ""
	}
	c, _ := domain.First(cards, func(c storedCard) bool { return !c.Deleting && !c.HidesTo && s.hasNumber(c, number) })
	return cmp.Or(c.To, c.TakenFrom)
}
