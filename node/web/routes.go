package web

// routes adds the pages of every area, a line each.
func (s *Site) routes() {
	s.signInRoutes()
	s.displayRoutes()
	s.draftRoutes()
	s.newsRoutes()
	s.todayRoutes()
	s.findRoutes()
	s.counterRoutes()
	s.caseRoutes()
	s.handoffRoutes()
	s.directoryRoutes()
	s.inquiryRoutes()
	s.partnerRoutes()
	s.doubleRoutes()
	s.accountRoutes()
	s.userRoutes()
	s.caseAccessRoutes()
	s.dutyRoutes()
	s.privacyRoutes()
	s.careRoutes()
	s.letterRoutes()
	s.consoleRoutes()
	s.helpRoutes()
	s.reportRoutes()
	s.importRoutes()
}
