package domain

import (
	"errors"
	"fmt"
	"strconv"
)

// CheckSayings returns what is wrong with the tables: a text that is empty, or
// that has other values than the English one.
func CheckSayings() error {
	var errs []error
	t := sayings()
	for english, said := range t.whole {
		if said == "" || verb.MatchString(said) {
			errs = append(errs, fmt.Errorf("%q is said as %q", english, said))
		}
	}
	for _, p := range t.patterns {
		if n := p.pattern.NumSubexp(); n != len(verb.FindAllString(p.format, -1)) {
			errs = append(errs, errors.New(strconv.Quote(p.format)+" does not have the "+strconv.Itoa(n)+" values of the English text"))
		}
	}
	return errors.Join(errs...)
}
