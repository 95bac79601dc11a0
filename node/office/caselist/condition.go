package caselist

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

// A condition is a Condition that was checked against its attribute.
type condition struct {
	*attribute
	given     []string // the values, with codes in place of labels and text
	codes     []string
	intervals []interval
	anyValue  bool
}

func (c *condition) accepts(v value) bool {
	if v.code != "" {
		return c.anyValue && v.code != Unknown && v.code != Hidden || slices.Contains(c.codes, v.code)
	}
	for _, i := range c.intervals {
		if v.low <= i.high && i.low <= v.high {
			return true
		}
	}
	return c.anyValue
}

func (req *request) parseCondition(a *attribute, values ...string) (*condition, error) {
	c := &condition{attribute: a}
	for _, text := range values {
		ok := true
		switch text = strings.TrimSpace(text); {
		case text == Any && IsSum(a.name): // a sum is never missing, and nothing adds up to 0
			ok = c.addInterval("1..", parseNumber)
		case text == Unknown && IsSum(a.name):
			ok = c.addInterval("0", parseNumber)
		case text == Any:
			c.anyValue = true
		case text == Unknown || text == Hidden:
			c.codes = append(c.codes, text)
		case a.kind == Number:
			ok = c.addInterval(text, parseNumber)
		case a.kind == Date:
			ok = c.addInterval(text, req.today.parsePeriod)
		case a.name == Worker && text == Me:
			c.codes = append(c.codes, string(req.by.User))
		default:
			text, ok = req.codeOf(a, text)
			c.codes = append(c.codes, text)
		}
		if !ok {
			return nil, errValue
		}
		c.given = append(c.given, text)
	}
	return c, nil
}

func (c *condition) addInterval(text string, parseEnd func(string) (interval, bool)) bool {
	i, ok := parseInterval(text, parseEnd)
	c.intervals = append(c.intervals, i)
	return ok
}

// codeOf also takes a label in either language, as people type it on the command line.
func (c *catalogue) codeOf(a *attribute, text string) (code string, ok bool) {
	switch {
	case a.kind == Text && !textCode.MatchString(text):
		return a.ofText(text).code, true
	case a.kind == Text || a.choices.position(text) >= 0:
		return text, true
	case a.choices.named != nil:
		return text, domain.IsRegion(text) || a.choices.named(c.lang, text) != text
	}
	for _, one := range c.choicesOf(a) {
		if strings.EqualFold(one.code, text) || strings.EqualFold(one.label.ID, text) || strings.EqualFold(one.label.EN, text) {
			return one.code, true
		}
	}
	// A house may have been removed.
	return text, a.choices.stored != nil && domain.IsID(text)
}
