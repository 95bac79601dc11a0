package familytracing

import "serasi/node/domain"

// KeyTexts are what a question blinds. If search.Fold changed them, balai of two releases would miss each other.
func KeyTexts(k Keys) []string { return domain.StringsOf(k.all()...) }
