package national

import "slices"

// What follows decides what leaves a balai. The reader is taken to know these rules, every equation
// between the figures, the months before and after, and of a correction how many people it is about.
// A count of one to four must then still have several possible values: veil_test.go tries that on all small balai.

const (
	// few is the smallest number of people that is told: fewer can be recognised.
	few = 5
	// steady is the smallest that a correction tells. If it hid only what had become small, a five
	// that is hidden after one person was taken out would be a four.
	steady = 2 * few
)

var hidden = Count{Least: true}

func small(n int) bool { return n > 0 && n < few }

// atLeast never shows a small number, not even as a bound.
func atLeast(n int) Count {
	if n < few {
		return hidden
	}
	return Count{n, true}
}

// A veiling makes Figures of true counts that add up.
type veiling struct {
	neighbours

	truth counts
	out   Figures
	// Of a correction: what left before, and the counts behind that. A restored node may lack those.
	before     Figures
	trueBefore counts
}

// veil returns what may leave of truth. before is nil unless this is a correction.
func (near neighbours) veil(truth counts, before Figures, trueBefore counts) Figures {
	v := veiling{near, truth, Figures{}, before, trueBefore}
	for _, code := range slices.Concat([]string{Opening, Closing, Waiting, Devices}, Services) {
		if n, known := truth[code]; known && v.tells(code, n) {
			v.out[code] = Count{N: n}
		} else if known {
			v.out[code] = hidden
		}
	}
	flowIsTold := v.flow()
	v.places()
	v.routes(flowIsTold)
	if before == nil {
		v.clusters(flowIsTold)
	} else {
		v.correctClusters()
	}
	for code, c := range before { // or leaving a figure out once would free it for the next correction
		if _, counted := v.out[code]; !counted && c.Least {
			v.out[code] = hidden
		}
	}
	return v.out
}

// tells reports whether n people may be told as a figure. What was hidden once stays so.
func (v veiling) tells(code string, n int) bool {
	switch {
	case code == Opening && !v.earlier.letsTell(Closing, n), code == Closing && !v.later.letsTell(Opening, n):
		return false
	case v.before == nil:
		return !small(n)
	}
	return n >= steady && !v.before[code].Hidden()
}

// flow tells both In and Out or neither, for with the two stocks each gives the other. It reports which.
func (v veiling) flow() bool {
	in, out, opening, closing := v.truth[In], v.truth[Out], v.out[Opening], v.out[Closing]
	// A zero is not told either, unless the balai is empty: after it, a correction by one would be a one.
	enough := min(in, out) > 0 || opening.N+in == 0
	was, is := v.earlier.rows(), twinOf(v.truth)
	tight := v.before == nil && len(was.small)+len(is.small) > 0 && isTight(was, is, in)
	switch {
	case opening.Least || closing.Least:
		v.out[In], v.out[Out] = hidden, hidden
	case enough && !tight && v.tells(In, in) && v.tells(Out, out) && !v.before[In].Least:
		v.out[In], v.out[Out] = Count{N: in}, Count{N: out}
		return true
	default: // these bounds follow from the stocks anyway
		v.out[In], v.out[Out] = atLeast(closing.N-opening.N), atLeast(opening.N-closing.N)
	}
	// A service that everybody gets counts Opening + In.
	most := max(opening.N, closing.N)
	for _, code := range Services {
		if c, known := v.out[code]; known && !c.Least && c.N >= most {
			v.out[code] = atLeast(most)
		}
	}
	return false
}

// places hides the free ones if they would tell how few sleep here. Beds are no people.
func (v veiling) places() {
	beds, known := v.truth[Beds]
	free, counted := v.truth[Free]
	if !known || !counted {
		return
	}
	v.out[Beds] = Count{N: beds}
	switch {
	case v.tells("", beds-free) && !v.before[Free].Least:
		v.out[Free] = Count{N: free}
	case v.before == nil:
		v.out[Free] = atLeast(beds - (few - 1))
	default:
		v.out[Free] = hidden
	}
}

// routes leaves out those that few took. They are part of Out, so they go with it.
func (v veiling) routes(flowIsTold bool) {
	moved, known := v.truth[Moved]
	if !known {
		return
	}
	named := 0
	for _, code := range withPrefix(v.truth, routePrefix) {
		_, wasNamed := v.before[code]
		if n := v.truth[code]; flowIsTold && n > 0 && v.tells(code, n) && (v.before == nil || wasNamed) {
			v.out[code] = Count{N: n}
			named += n
		}
	}
	rest := moved - named
	v.out[Moved] = atLeast(named)
	switch {
	case !flowIsTold || v.before != nil:
	case rest == 0 && named == v.truth[Out]: // Out tells that anyway
		v.out[Moved] = Count{N: moved}
	case rest < few: // also for a rest of none, or the words "at least" would tell of the few
	case len(withPrefix(v.truth, routePrefix)) == 0: // a table that counts no routes
		v.out[Moved] = Count{N: moved}
	default: // 5, 9, 13 and so on: an exact eight on two hidden routes would be four on each
		v.out[Moved] = atLeast(moved - (rest-1)%(few-1))
	}
}

// clusters tells the rows of the twin, so what leaves is the same whether a small row has one, two, three
// or four. The rows that may have given say "at least".
func (v veiling) clusters(flowIsTold bool) {
	t, came := twinOf(v.truth), v.later.first[In]
	if came.Least {
		came.N = 0
	}
	v.hideClusters()
	tooFewToTakeFrom := len(t.small) > 0 && (len(t.large) == 0 || t.rows[slices.MinFunc(t.large, t.bySize)] < few)
	// The month after has told its flow already. If only a small row made this one hide, the hiding would tell of it.
	if tooFewToTakeFrom || isTight(t, v.later.rows(), came.N) {
		return
	}
	for code, n := range t.rows {
		switch {
		case slices.Contains(t.small, code):
		case n == 0:
			v.out[code] = Count{}
		case !flowIsTold: // or the month before would show where the few came or left
			v.out[code] = atLeast(n - n%few)
		case len(t.small) > 0 && n >= t.rows[slices.MaxFunc(t.large, t.bySize)]-1:
			v.out[code] = atLeast(n)
		default:
			v.out[code] = Count{N: n}
		}
	}
}

func (v veiling) hideClusters() {
	for _, code := range withPrefix(v.truth, clusterPrefix) {
		v.out[code] = hidden
	}
}

// correctClusters never says which row has changed: all keep what they said as a bound, lowered alike
// if one has lost somebody.
func (v veiling) correctClusters() {
	codes := withPrefix(v.truth, clusterPrefix)
	if v.out[Closing].Least || !slices.Equal(codes, withPrefix(v.trueBefore, clusterPrefix)) {
		v.hideClusters()
		return
	}
	fall := 0
	if v.out[Closing] == v.before[Closing] {
		fall = 1 // as if somebody had changed rows, or a correction that shows no change would point at what it hides
	}
	for _, code := range codes {
		fall = max(fall, v.trueBefore[code]-v.truth[code])
	}
	fall = (fall + few - 1) / few * few
	for _, code := range codes {
		v.out[code] = atLeast(v.before[code].N - fall)
	}
}
