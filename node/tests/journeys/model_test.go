package journeys

// An event is one thing that happens in a transfer.
type event string

// The moves.
const (
	departs event = "departs"
	isBack  event = "back"
	arrives event = "arrives"
	leaves  event = "leaves"
)

// The paperwork, and the other events.
const (
	cancel   event = "cancel"
	agree    event = "agree"
	lapse    event = "lapse"
	handover event = "handover"
	dies     event = "dies"
	lives    event = "lives" // the death is taken back
	again    event = "again" // a new offer to the same balai, and its acceptance
)

// A model is the test's own record of one person. It shares no code with the product.
type model struct {
	sender, destination event // the newest move of each, or ""

	heardBySender      event // the destination's newest move, as far as the sender knows
	heardByDestination event
	isHeld             bool // the two balai hear only what the ledger says

	paperwork   event // the newest, or "" while the transfer is accepted
	hasDeparted bool  // under this transfer, so that the ledger has a departure
	isMissing   bool  // an earlier transfer has ended on the road, and no move has followed

	deadAtSender, deadAtDestination bool // whether each knows of her death

	atSender, atDestination stay
}

func (m model) isOpen() bool { return m.paperwork == "" || m.paperwork == cancel }
func (m model) isDead() bool { return m.deadAtSender || m.deadAtDestination }

// isAwayFromSender is what the sender can know.
func (m model) isAwayFromSender() bool {
	hasSetOut := m.sender == departs || m.heardBySender != "" || m.isMissing
	return hasSetOut && m.sender != isBack
}

func (m model) isAtSender() bool {
	return !m.isAwayFromSender() && m.paperwork != handover && !m.deadAtSender
}

func (m model) isAtDestination() bool { return m.destination == arrives && !m.deadAtDestination }

// isOnTheRoad is what the sender can know.
func (m model) isOnTheRoad() bool {
	return m.isAwayFromSender() && m.heardBySender != arrives && m.paperwork != handover && !m.deadAtSender
}

// allows reports whether staff can truthfully record e now.
func (m model) allows(e event) bool {
	if isAllowed, isOfStay := m.allowsInStay(e); isOfStay {
		return isAllowed
	}
	if m.paperwork == handover {
		return false
	}
	switch e {
	case departs:
		return m.paperwork == "" && m.sender != departs && !m.isDead()
	case isBack:
		return m.isAwayFromSender() && !m.isDead()
	case arrives:
		return m.isOpen() && m.destination != arrives && !m.isDead()
	case leaves:
		return m.destination == arrives && !m.isDead()
	case cancel:
		return m.paperwork == ""
	case agree:
		return m.paperwork == cancel
	case lapse:
		return m.isOpen()
	case handover:
		return m.isOpen() && !m.isDead()
	case dies:
		return !m.isDead()
	case lives:
		return m.isDead() && !m.isHeld
	default:
		return !m.isOpen() && !m.isDead() && !m.isHeld
	}
}

// after returns the record once e has happened.
func (m model) after(e event) model {
	switch e {
	case departs, isBack:
		if e == departs && !m.hasDeparted && m.sender == "" { // the ledger carries the first departure
			m.heardByDestination, m.hasDeparted = departs, true
		}
		m.sender, m.isMissing = e, false
	case arrives, leaves:
		m.destination, m.isMissing = e, m.isMissing && m.isHeld
		m.atDestination = stay{}
	case hospital, onLeave, returns, movesBed, endsStay, newBed:
		m.stayNow().follow(e)
	case handover:
		m.paperwork, m.destination = e, arrives
	case dies:
		m.deadAtDestination = m.destination == arrives
		m.deadAtSender = !m.deadAtDestination
	case lives:
		m.deadAtSender, m.deadAtDestination = false, false
	case again:
		m = m.offeredAgain()
	default:
		m.paperwork = e
	}
	if m.isHeld {
		return m
	}
	return m.upToDate()
}

// offeredAgain keeps the moves of somebody who is still at the destination. Anybody else begins a new journey.
func (m model) offeredAgain() model {
	m.paperwork = ""
	if m.destination == arrives {
		return m
	}
	return model{isMissing: m.isOnTheRoad(), atSender: m.atSender}
}

// upToDate is the record once each balai has heard all that the other has recorded.
func (m model) upToDate() model {
	m.heardBySender, m.heardByDestination = m.destination, m.sender
	m.deadAtSender, m.deadAtDestination = m.isDead(), m.isDead()
	return m
}
