package rowcache

import "serasi/node/domain"

// ErrDamaged is in the error of every read that meets damaged or lost data. A cache may leave such a case out, if it says so.
var ErrDamaged = domain.Unavailable.Because("stored data is damaged: the IT admin repairs it, as serasi doctor says")
