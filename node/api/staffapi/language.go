package staffapi

import (
	"net/http"

	"golang.org/x/text/language"

	"serasi/node/domain"
)

var languages = language.NewMatcher([]language.Tag{language.English, language.Indonesian})

// languageOf returns the language a caller wants words in. Programs that ask for
// none get English; people get theirs from the page or the command line.
func languageOf(r *http.Request) domain.Language {
	tags, _, err := language.ParseAcceptLanguage(r.Header.Get("Accept-Language"))
	if err != nil || len(tags) == 0 {
		return domain.English
	}
	if _, i, _ := languages.Match(tags...); i == 1 {
		return domain.Indonesian
	}
	return domain.English
}

// in returns p with its words in l. The fields, kinds and numbers stay: they are
// for programs.
func (p *Problem) in(l domain.Language) *Problem {
	out := *p
	out.Title, out.Detail, out.Hint = l.Words(p.Title), l.Words(p.Detail), l.Words(p.Hint)
	out.Errors = nil
	for _, e := range p.Errors {
		out.Errors = append(out.Errors, ProblemError{e.Location, l.Words(e.Message)})
	}
	return &out
}

func translateAll(l domain.Language, texts []string) []string {
	out := make([]string, len(texts))
	for i, t := range texts {
		out[i] = l.Words(t)
	}
	return out
}
