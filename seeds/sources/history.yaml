# What the record of postures since 1951 rests on beside statistics and treaties named elsewhere: documents, histories, dated agreements.
# Documents and official records
frus:
  title: "Foreign Relations of the United States, volumes on East and Southeast Asia, 1950-1980"
  publisher: US Department of State, Office of the Historian
  year: 2023
  note: "Aid missions, the treaties of 1951-1954 and the Pacific pact that was drafted first (1951, volume VI)."
un-members:
  title: "Growth in United Nations membership"
  publisher: United Nations
  year: 2025
  note: Dates of independence as they led to membership.
dsca-historical-sales:
  title: "Historical Sales Book, fiscal years 1950-2023"
  publisher: Defense Security Cooperation Agency
  year: 2023
  note: "Arms sales, grants and training by country."
sipri-arms-1950:
  title: "Arms Transfers Database, deliveries since 1950"
  publisher: Stockholm International Peace Research Institute
  year: 2026
  url: "https://www.sipri.org/databases/armstransfers"
  note: Who supplied whom; depths are judged from it.
crs-asia:
  title: "In Focus series and reports on relations with the states of Asia"
  publisher: Congressional Research Service
  year: 2025
  note: "Dated agreements, exercises, arms and sanctions, country by country."
soviet-friendship:
  title: "Treaties of the Soviet Union with Mongolia (1946, 1966), India (1971) and Vietnam (1978)"
  publisher: United Nations Treaty Series
  year: 1978
  note: "Mongolia: mutual help; India and Vietnam: consultation."
prc-friendship-1960:
  title: "Treaties of the People's Republic of China with Burma (28 January 1960), Mongolia (31 May 1960) and Cambodia (19 December 1960)"
  publisher: United Nations Treaty Series; Ministry of Foreign Affairs of China
  year: 1960
  note: "Friendship with non-aggression or mutual assistance; no duty to defend."
vnm-khm-1979:
  title: "Treaty of Peace, Friendship and Co-operation between Vietnam and the People's Republic of Kampuchea, 18 February 1979"
  publisher: Governments of Kampuchea and Vietnam
  year: 1979
us-sgp-1990:
  title: "Memorandum of Understanding on the use of facilities in Singapore, 13 November 1990"
  publisher: Governments of Singapore and the United States
  year: 1990
us-sgp-2005:
  title: "Strategic Framework Agreement, 12 July 2005, and protocol renewing the memorandum of 1990, 23 September 2019"
  publisher: Governments of Singapore and the United States
  year: 2005
wellington-2010:
  title: "Wellington Declaration, 4 November 2010"
  publisher: Governments of New Zealand and the United States
  year: 2010
washington-2012:
  title: "Washington Declaration on Defense Cooperation, 19 June 2012"
  publisher: Governments of New Zealand and the United States
  year: 2012

# Histories
garver-2016:
  title: "Garver: China's Quest: The History of the Foreign Relations of the People's Republic of China"
  publisher: Oxford University Press
  year: 2016
zhai-2000:
  title: "Zhai: China and the Vietnam Wars, 1950-1975"
  publisher: University of North Carolina Press
  year: 2000
  note: "Advisers, arms and some 320,000 soldiers."
allen-saunders-chen-2017:
  title: "Allen, Saunders and Chen: Chinese Military Diplomacy, 2003-2016: Trends and Implications"
  publisher: National Defense University Press
  year: 2017
  note: "Visits, exercises and port calls by partner."
storey-2011:
  title: "Storey: Southeast Asia and the Rise of China: The Search for Security"
  publisher: Routledge
  year: 2011
  note: "Relations country by country, memoranda on defence."
chambers-2005:
  title: "Chambers: The Chinese and the Thais are Brothers: The Evolution of the Sino-Thai Friendship"
  publisher: Journal of Contemporary China 14(45), 599-629
  year: 2005
blaxland-raymond-2017:
  title: "Blaxland and Raymond: Tipping the Balance in Southeast Asia? Thailand, the United States and China"
  publisher: "Australian National University, Strategic and Defence Studies Centre"
  year: 2017
fineman-1997:
  title: "Fineman: A Special Relationship: The United States and Military Government in Thailand, 1947-1958"
  publisher: University of Hawaii Press
  year: 1997
tucker-2009:
  title: "Tucker: Strait Talk: United States-Taiwan Relations and the Crisis with China"
  publisher: Harvard University Press
  year: 2009
kux-1992:
  title: "Kux: India and the United States: Estranged Democracies, 1941-1991"
  publisher: National Defense University Press
  year: 1992
mozingo-1976:
  title: "Mozingo: Chinese Policy toward Indonesia, 1949-1967"
  publisher: Cornell University Press
  year: 1976
chandler-1991:
  title: "Chandler: The Tragedy of Cambodian History: Politics, War, and Revolution since 1945"
  publisher: Yale University Press
  year: 1991
ciorciari-2014:
  title: "Ciorciari: China and the Pol Pot regime"
  publisher: Cold War History 14(2), 215-235
  year: 2014
ciorciari-2015:
  title: "Ciorciari: A Chinese model for patron-client relations? The Sino-Cambodian partnership"
  publisher: International Relations of the Asia-Pacific 15(2), 245-278
  year: 2015
stuart-fox-1997:
  title: "Stuart-Fox: A History of Laos"
  publisher: Cambridge University Press
  year: 1997
steinberg-fan-2012:
  title: "Steinberg and Fan: Modern China-Myanmar Relations: Dilemmas of Mutual Dependence"
  publisher: Nordic Institute of Asian Studies Press
  year: 2012
rossabi-2005:
  title: "Rossabi: Modern Mongolia: From Khans to Commissars to Capitalists"
  publisher: University of California Press
  year: 2005

# Publications that the editions of past years rest on, beside those of statistics.yaml and literature.yaml
maddison-2023:
  title: "Maddison Project Database 2023"
  publisher: "Groningen Growth and Development Centre; Bolt and van Zanden"
  year: 2023
  url: "https://www.rug.nl/ggdc/historicaldevelopment/maddison/releases/maddison-project-database-2023"
  note: "Real GDP a head in dollars of 2011; magnitudes, rounded."
un-statistical-yearbook:
  title: "Statistical Yearbook and national accounts of the 1950s to 1970s"
  publisher: "United Nations, Statistical Office"
  year: "1953-1975"
  note: "National income at official rates of exchange."
dgbas:
  title: "Statistical Abstract of National Income, Taiwan Area"
  publisher: "Directorate-General of Budget, Accounting and Statistics, Taipei"
  year: 2016
usitc-tariffs:
  title: "U.S. imports for consumption, duties collected, and ratio of duties to values, 1891-2016"
  publisher: "United States International Trade Commission"
  year: 2017
  note: "Averages over all imports and over dutiable ones; the duty on one country's goods is judged from its mix."
cabinet-office-japan:
  title: "Public opinion survey on diplomacy"
  publisher: "Cabinet Office of Japan (until 2000 the Prime Minister's Office)"
  year: "1978-2015"
  note: "Share that feels no closeness to China."
pew-2002:
  title: "Global Attitudes Survey, 2002"
  publisher: "Pew Research Center"
  year: 2002
pew-2015:
  title: "Global Attitudes Survey, spring 2015"
  publisher: "Pew Research Center"
  year: 2015
  note: "Views of China: unfavourable by country."
lowy-2015:
  title: "Lowy Institute Poll 2015"
  publisher: "Lowy Institute"
  year: 2015
sipri-arms-orders:
  title: "Arms Transfers Database, orders of 1986-2024"
  publisher: Stockholm International Peace Research Institute
  year: 2026
  url: "https://www.sipri.org/databases/armstransfers"
  note: Read in the public repository alexarui/network-analysis. SIPRI allows non-commercial use with credit; commercial use needs its permission.
us-state-visits:
  title: "Visits by foreign leaders; travels of the President and of the Secretary of State"
  publisher: US Department of State, Office of the Historian
  year: 2024
  note: Read in the public repositories HistoryAtState/visits and HistoryAtState/travels (CC0).
dorazio-galambos-2021:
  title: "Multinational Military Exercises, 1980-2010"
  publisher: "D'Orazio and Galambos, Harvard Dataverse, doi:10.7910/DVN/KHFODX"
  year: 2021
  note: Read in the public repository meflynn/troopdata.
ndu-military-diplomacy:
  title: "Chinese Military Diplomacy Database, 2002-2024"
  publisher: National Defense University
  year: 2024
  note: Exercises as counted for the Borderlands project of the National Bureau of Asian Research, in the public repository bryburgess/nbr-borderlands.
